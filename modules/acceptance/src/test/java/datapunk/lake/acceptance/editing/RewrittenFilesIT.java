package datapunk.lake.acceptance.editing;

import static datapunk.lake.acceptance.support.MediaLake.mail;
import static datapunk.lake.acceptance.support.MediaLake.mailbox;
import static datapunk.lake.acceptance.support.MediaLake.tgz;
import static datapunk.lake.acceptance.support.MediaLake.zip;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.CommitGate;
import datapunk.lake.acceptance.support.LakeHttp.Upload;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestPhoto;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deleted data leaves the kept files, and the rest of each file stays. */
@Tag("integrity")
class RewrittenFilesIT {
    private static final String CARDS = """
            BEGIN:VCARD
            VERSION:3.0
            UID:1
            FN:Medlar Holm
            END:VCARD
            BEGIN:VCARD
            VERSION:3.0
            UID:2
            FN:Sloe Berg
            END:VCARD
            """;
    private static final String TRACK = """
            <gpx version="1.1" xmlns="http://www.topografix.com/GPX/1/1"><trk><trkseg>
            <trkpt lat="35.31987" lon="139.55"><time>2020-03-01T12:00:00Z</time></trkpt>
            <trkpt lat="35.41234" lon="139.55"><time>2020-03-01T15:00:00Z</time></trkpt>
            </trkseg></trk></gpx>""";
    private static final JsonObject NOON =
            JsonObject.of("start", "2020-03-01T11:00:00Z", "end", "2020-03-01T13:00:00Z");

    @TempDir
    Path folder;

    private LakeUnderTest lake;
    private MediaLake media;

    @BeforeEach
    void start() {
        lake = PackageLake.newAccount();
        media = new MediaLake(lake);
    }

    @AfterEach
    void stop() {
        lake.close();
    }

    private Upload write(String name, byte[] bytes) throws IOException {
        return new Upload(name, Files.write(Files.createTempFile(folder, "upload", ""), bytes));
    }

    private String upload(Upload... files) throws IOException {
        String id = media.http().upload(files).getString("id");
        lake.settle();
        return id;
    }

    private String findId(String title) {
        String[] key = lake.database()
                .queryText("select id || ' ' || mail_millis(t) from item where shard_key = " + lake.readAccountId()
                        + " and title = '" + title + "' order by body limit 1")
                .split(" ", -1);
        return new ItemId(Long.parseLong(key[1]), UUID.fromString(key[0])).text();
    }

    private JsonObject delete(String originals, String... titles) {
        List<String> ids = Stream.of(titles).map(this::findId).toList();
        var response = media.http().post("/api/items/delete", JsonObject.of("ids", ids, "originals", originals));
        assertEquals(200, response.statusCode(), response::body);
        lake.settle();
        return new JsonObject(response.body()).getJsonArray("files").getJsonObject(0);
    }

    private static List<Path> listFiles(Path store) throws IOException {
        try (Stream<Path> files = Files.walk(store)) {
            return files.filter(file -> file.getFileName().toString().matches("[0-9a-f]{64}"))
                    .toList();
        }
    }

    private Path store() {
        return lake.dataFolder().resolve("uploads/" + lake.readAccountId());
    }

    private List<Path> listKept() throws IOException {
        return listFiles(store());
    }

    private Path findKept(String name) {
        return lake.dataFolder()
                .resolve("uploads")
                .resolve(lake.database()
                        .queryText("select string_agg(distinct key, ' ') from kept_originals(" + lake.readAccountId()
                                + ") where entry ->> 'name' = '" + name + "'"));
    }

    private static Map<String, String> unzip(Path file) throws IOException {
        Map<String, String> entries = new TreeMap<>();
        try (var zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                entries.put(
                        entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), ISO_8859_1));
            }
        }
        return entries;
    }

    private List<String> listRecords() {
        String own = " where shard_key = " + lake.readAccountId();
        return List.of(
                lake.database()
                        .queryText(
                                "select coalesce(string_agg(concat(id, title, body, attributes - 'former item'), ',' order by id), '') from item"
                                        + own),
                lake.database().queryText("select coalesce(sum(n), 0) from block" + own));
    }

    /** Lets the lake re-read every content as after an upgrade, and returns the ID of the new import. */
    private String rereadUnchanged(String id) {
        List<String> before = listRecords();
        lake.database().execute("update reading set reader_version = 0 where shard_key = " + lake.readAccountId());
        String again = lake.client.reread(id, false, List.of());
        JsonObject ledger = lake.awaitEnd(again);
        lake.settle();
        assertEquals(before, listRecords(), ledger::encodePrettily);
        assertEquals("replaced", lake.client.ledger(id).getString("status"), ledger::encodePrettily);
        assertEquals(JsonArray.of(), lake.client.rereadable().getJsonArray("imports"), "nothing needs the user");
        return again;
    }

    @Test
    void anArchiveLosesExactlyWhatWasDeletedAndCanStillBeReadAndUndone() throws Exception {
        byte[] photo = TestPhoto.at("2020-04-01T12:00:00Z").bytes();
        byte[] atNoon = TestPhoto.at("2020-03-01T12:00:00Z").bytes();
        Map<String, byte[]> files = Map.of(
                "all.mbox", mailbox(mail("first", "one"), mail("medlar", "jam"), mail("last", "three")),
                "p/medlar.jpg", TestPhoto.at("2020-05-01T12:00:00Z").bytes(),
                "p/noon.jpg", atNoon,
                "p/other.jpg", photo,
                "medlar.txt", "A recipe.".getBytes(ISO_8859_1),
                "cards.vcf", CARDS.getBytes(ISO_8859_1),
                "inner.tgz",
                        tgz(Map.of("track.gpx", TRACK.getBytes(ISO_8859_1), "plan.txt", "Go.".getBytes(ISO_8859_1))),
                "unknown.bin", new byte[] {1, 0, 2});
        Upload archive = write("a.zip", zip(ZipEntry.DEFLATED, files));
        String id = upload(archive);

        assertEquals(
                JsonArray.of("a.zip!/cards.vcf"),
                delete("auto", "medlar", "medlar.jpg", "medlar.txt", "Medlar Holm")
                        .getJsonArray("converted"));
        assertEquals(
                "rewrite",
                lake.client.delete(NOON).getJsonArray("files").getJsonObject(0).getString("action"));
        lake.settle();

        Map<String, String> left = unzip(findKept("a.zip"));
        assertEquals(
                List.of(
                        "all.mbox",
                        "cards.vcf.lake.ndjson",
                        "inner.tgz",
                        "p/noon.jpg.lake.ndjson",
                        "p/other.jpg",
                        "unknown.bin"),
                List.copyOf(left.keySet()));
        assertEquals(
                new String(mailbox(mail("first", "one"), mail("last", "three")), ISO_8859_1), left.get("all.mbox"));
        assertFalse(left.toString().toLowerCase(Locale.ROOT).contains("medlar"));
        assertTrue(left.get("cards.vcf.lake.ndjson").contains("Sloe Berg"));
        Path inner = Files.writeString(folder.resolve("inner.tgz"), left.get("inner.tgz"), ISO_8859_1);
        Process tar = new ProcessBuilder("tar", "-xzOf", inner.toString(), "plan.txt", "track.gpx.lake.ndjson").start();
        String unpacked = new String(tar.getInputStream().readAllBytes(), ISO_8859_1);
        assertEquals(0, tar.waitFor());
        assertTrue(
                unpacked.startsWith("Go.") && unpacked.contains("35.41234") && !unpacked.contains("35.31987"),
                unpacked);
        for (Path kept : listKept()) {
            assertFalse(Files.mismatch(kept, archive.file()) < 0 || Arrays.equals(atNoon, Files.readAllBytes(kept)));
        }

        id = rereadUnchanged(rereadUnchanged(id));
        assertEquals(mail("last", "three"), media.text(media.url("mail", "last") + "/original"));
        assertArrayEquals(photo, media.bytes(media.url("media", "other.jpg") + "/original"));
        assertTrue(media.bytes(media.url("media", "noon.jpg") + "/original").length > 0);

        List<Path> kept = listKept();
        String second = upload(archive);
        assertEquals(left, unzip(findKept("a.zip")), "a later upload loses the same");
        assertEquals(kept.size(), listKept().size());
        lake.client.undo(id);
        lake.client.undo(second);
        assertEquals(List.of("", "0"), listRecords());
        Await.until(
                "the files are gone",
                () -> store().toFile().list() == null || store().toFile().list().length == 0);
    }

    @Test
    void singleFilesAndFoldersAreRewrittenUnlessTheUserKeepsThem() throws Exception {
        byte[] twins = mailbox(mail("twin", "a secret"), mail("twin", "stays"));
        String id = upload(
                write("twins.mbox", twins),
                write("cards.vcf", CARDS.getBytes(ISO_8859_1)),
                write("f/1.eml", mail("medlar", "jam").getBytes(ISO_8859_1)),
                write("f/2.eml", mail("sloe", "gin").getBytes(ISO_8859_1)));

        assertEquals("keep", delete("keep", "twin").getString("action"));
        id = rereadUnchanged(id);
        assertArrayEquals(twins, Files.readAllBytes(findKept("twins.mbox")));
        String removed = media.http()
                .json("/api/items/removed")
                .getJsonArray("items")
                .getJsonObject(0)
                .getString("id");
        media.http().post("/api/items/delete", JsonObject.of("ids", List.of(removed)));
        delete("auto", "medlar", "Medlar Holm");

        assertArrayEquals(mailbox(mail("twin", "stays")), Files.readAllBytes(findKept("twins.mbox")));
        assertEquals(1, Files.readAllLines(findKept("cards.vcf")).size());
        assertEquals(3, listKept().size());
        id = rereadUnchanged(id);
        assertEquals(mail("twin", "stays"), media.text(media.url("mail", "twin") + "/original"));

        List<String> before = listRecords();
        lake.client.remove("contacts", Optional.of(id));
        lake.awaitEnd(lake.client.reread(id, false, List.of("contacts")));
        assertEquals(before, listRecords(), "the remaining records bring a removed kind back");
    }

    @Test
    void aKillDuringTheExchangeLosesNothingAndTheNextBackupFinishesIt() throws Exception {
        Path data = folder.resolve("data");
        byte[] both = mailbox(mail("medlar", "jam"), mail("sloe", "gin"));
        Path own = Files.write(folder.resolve("all.mbox"), both);
        lake.close();
        lake = LakeUnderTest.fresh(data);
        lake.load(own);
        String id = findId("medlar");
        lake.close();
        TestDatabase earlier = copy(lake.database());
        try (var program = new LakeProgram(data, lake.database().url())) {
            try (var gate = new CommitGate(lake.database(), "import", "new.dropped <> old.dropped");
                    var server = program.up()) {
                LakeProgram.assertPrints(
                        0, "never modified: " + own, program.run("items", "delete", "--yes", "--", id));
                gate.killWhenHeld(server);
            }
            assertEquals(2, listFiles(data.resolve("uploads")).size(), "the former file and the new one");

            LakeProgram.assertPrints(0, "1 stored file", program.run("backup"));
        }
        for (String place : List.of("uploads", "backups")) {
            List<Path> files = listFiles(data.resolve(place));
            assertEquals(1, files.size(), place);
            assertArrayEquals(mailbox(mail("sloe", "gin")), Files.readAllBytes(files.getFirst()));
        }
        assertArrayEquals(both, Files.readAllBytes(own));

        Files.delete(own);
        lake = LakeUnderTest.over(earlier, data);
        Await.until("a database from before the deletion finds the new file", () -> Files.exists(findKept("all.mbox")));
        lake.settle();
        media = new MediaLake(lake);
        assertEquals(mail("sloe", "gin"), media.text(media.url("mail", "sloe") + "/original"));
    }

    private static TestDatabase copy(TestDatabase source) {
        String name = source.name() + "_earlier";
        TestDatabase other = TestServers.database();
        other.execute("select pg_terminate_backend(pid, 10000) from pg_stat_activity where datname = '" + source.name()
                + "'");
        other.execute("create database " + name + " template " + source.name());
        return new TestDatabase(source.host(), source.port(), name, source.user(), source.password());
    }

    @Test
    void theOriginalsInAnImportedExportLoseItToo() throws Exception {
        upload(write(
                "a.zip",
                zip(ZipEntry.DEFLATED, Map.of("a.mbox", mailbox(mail("medlar", "jam"), mail("sloe", "gin"))))));
        Upload export = write("export.zip", media.bytes("/api/export"));
        lake.switchToNewAccount();
        String id = upload(export);

        delete("auto", "medlar");

        Map<String, String> left = unzip(findKept("export.zip"));
        Path inner = Files.writeString(folder.resolve("a.zip"), left.get("lake-originals/uploads/a.zip"), ISO_8859_1);
        assertFalse((left.toString() + unzip(inner)).contains("medlar"));
        assertEquals(mail("sloe", "gin"), media.text(media.url("mail", "sloe") + "/original"));
        rereadUnchanged(id);
    }
}
