package datapunk.lake.acceptance.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ExportedZip;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.store.schema.AccountTable;
import datapunk.lake.store.schema.AccountTable.Export;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An account with a sample of every format, edits and deletions is exported, and imported into an empty one. */
@Tag("integrity")
class ExportArchiveIT {
    private static final Path SAMPLES = Path.of("../formats/src/test/resources/samples");
    private static final List<String> TABLES = AccountTable.list(Export.EXPORTED, Export.DERIVED);
    private static final String EDITS = """
            {"corrections": [
              {"kind": "set-note", "subject": "day", "date": "2018-03-02", "text": "First"},
              {"kind": "set-note", "subject": "day", "date": "2018-03-02", "text": "Moved in. 🍜"},
              {"kind": "name-place", "lon": 12.37, "lat": 51.34, "name": "Grandma"},
              {"kind": "confirm-stay", "start": "2018-03-05T10:00:00Z", "end": "2018-03-05T12:00:00Z", "lon": 12.5, "lat": 51.4},
              {"kind": "add-move", "start": "2018-03-05T12:00:00Z", "end": "2018-03-05T13:00:00Z", "mode": "train",
               "to": {"lon": 13.4, "lat": 52.5}},
              {"kind": "disable-mode", "mode": "ferry"}]}""";

    @TempDir
    static Path folder;

    private static LakeUnderTest source;
    private static LakeUnderTest target;
    private static LakeHttp http;
    private static byte[] photo;
    private static byte[] cleanUpload;
    private static String deviceKey;
    private static ExportedZip plain;
    private static ExportedZip withOriginals;

    @BeforeAll
    static void export() throws Exception {
        source = LakeUnderTest.fresh(folder.resolve("source"));
        target = LakeUnderTest.fresh(folder.resolve("target"));
        http = new LakeHttp(source);
        photo = TestPhoto.at("2018-03-04T12:00:00Z").bytes();
        cleanUpload = MediaLake.zip(
                ZipEntry.DEFLATED,
                Map.of("b.jpg", TestPhoto.at("2018-03-06T12:00:00Z").bytes()));
        source.load(SAMPLES.toAbsolutePath());
        byte[] mails = MediaLake.mailbox(

                // This ID has the check digit of a card number, and must not be masked on the way.
                MediaLake.mail("Kept", "Apricot").replace("<Kept@", "<36200.554535827@"),
                MediaLake.mail("Hidden", "Bilberry"),
                MediaLake.mail("Untrashed", "Cherry").replace("Subject:", "X-Gmail-Labels: Trash\nSubject:"),
                MediaLake.mail("Gone", "Damson"));
        upload("mixed.zip", MediaLake.zip(ZipEntry.DEFLATED, Map.of("Album/a.jpg", photo, "all.mbox", mails)));
        upload("clean.zip", cleanUpload);
        upload("points.csv", points().getBytes(UTF_8));
        sendFriend();
        for (String areas : List.of("/api/privacy-zones", "/api/geofences")) {
            assertEquals(
                    201,
                    http.post(areas, JsonObject.of("name", "Clinic", "lon", 12.5, "lat", 51.4))
                            .statusCode());
        }
        assertEquals(201, http.post("/api/corrections", new JsonObject(EDITS)).statusCode());
        http.post("/api/items/trash/restore", JsonObject.of("kind", "message"));
        remove("hide", "Bilberry");
        remove("delete", "Damson");
        source.client.delete(
                JsonObject.of("start", "2018-03-03T00:00:00Z", "end", "2018-03-03T06:00:00Z", "originals", "keep"));
        source.settle();
        plain = ExportedZip.download(source, "?originals=false", folder.resolve("plain.zip"));
        withOriginals = ExportedZip.download(source, "", folder.resolve("originals.zip"));
    }

    @AfterAll
    static void stop() {
        source.close();
        target.close();
    }

    private static String points() {
        return IntStream.range(0, 200)
                .mapToObj(i -> Instant.parse("2018-03-01T00:00:00Z").plusSeconds(1800L * i))
                .map(time ->
                        time + (time.toString().matches("2018-03-03T0[0-5].*") ? ",48.7654321" : ",51.34") + ",12.37\n")
                .collect(Collectors.joining("", "time,latitude,longitude\n", ""));
    }

    private static void upload(String name, byte[] bytes) throws IOException {
        http.upload(new LakeHttp.Upload(Files.write(folder.resolve(name), bytes)));
    }

    private static void sendFriend() {
        var device = JsonObject.of("name", "Friend", "app", "owntracks", "own", false);
        deviceKey = new JsonObject(http.post("/api/live/devices", device).body()).getString("key");
        String point = "{\"_type\": \"location\", \"tst\": 1520000000, \"lon\": 2.35, \"lat\": 48.85, \"batt\": 50}";
        assertEquals(
                200,
                new MemberLake(source).send(deviceKey, "POST", "/in", point).statusCode());
    }

    private static void remove(String action, String word) {
        JsonObject mail = http.text("/api/export?kind=mail")
                .lines()
                .filter(line -> line.contains(word))
                .map(JsonObject::new)
                .findAny()
                .orElseThrow();
        var id = new ItemId(mail.getInstant("time").toEpochMilli(), UUID.fromString(mail.getString("id")));
        JsonObject body = JsonObject.of("ids", List.of(id.text()));
        HttpResponse<String> response =
                http.post("/api/items/" + action, action.equals("delete") ? body.put("originals", "keep") : body);
        assertEquals(200, response.statusCode(), response::body);
    }

    /** The rows of the latest account, without what depends on the lake's own history. */
    private static List<String> rows(LakeUnderTest lake, String table) {
        String ofTable = switch (table) {
            case "live_device" -> ",key_hash,key_expires,settings,removed,friends"; // it arrives as a removed one
            case "privacy_zone" -> ",id";
            default -> "";
        };
        // An export adds one attribute to each version that another one replaces.
        String row = table.equals("item") ? """
                case when attributes -> 'replaced by' is null then to_jsonb(x)
                     else to_jsonb(x) || jsonb_build_object('attributes', attributes - 'replaced by', 'stated', stated - 1) end
                """ : "to_jsonb(x)";
        return lake.database()
                .queryText("select coalesce(string_agg(r, chr(10) order by r), '') from (select (" + row
                        + " - '{shard_key,number,readings,contents,uploads,keeps_originals,created" + ofTable
                        + "}'::text[])::text as r from "
                        + table
                        + " x where shard_key = (select max(shard_key) from account)) y")
                .lines()
                .toList();
    }

    private static void assertSameAsSource() {
        for (String table : TABLES) {
            List<String> expected = rows(source, table);
            List<String> actual = rows(target, table);
            assertEquals(
                    expected.stream().filter(row -> !actual.contains(row)).toList(),
                    actual.stream().filter(row -> !expected.contains(row)).toList(),
                    table);
            assertEquals(expected.size(), actual.size(), table);
        }
    }

    private static List<String> listFilled(LakeUnderTest lake, AccountTable.Rule rule) {
        return AccountTable.list(rule).stream()
                .filter(table -> !rows(lake, table).isEmpty())
                .toList();
    }

    /** Undoes all imports and edits. */
    private static void assertDeletedWithRecords() {
        var imported = new LakeHttp(target);
        for (Object edit : imported.json("/api/corrections").getJsonArray("corrections")) {
            imported.send(target.request("/api/corrections/" + ((JsonObject) edit).getString("id"))
                    .DELETE());
        }
        target.client.imports().forEach(one -> target.client.undo(((JsonObject) one).getString("id")));
        Await.until(
                "the tables that go with the records are empty",
                () -> listFilled(target, AccountTable.Deletion.WITH_RECORDS).isEmpty());
    }

    /** A town keeps the colour that was free when it first appeared. */
    private static String withoutColours(LakeHttp lake, String list) {
        return lake.text("/api/export?kind=" + list).replaceAll("hue\":\\d+", "");
    }

    private static List<String> problems(JsonObject ledger) {
        return ledger.getJsonArray("files").stream()
                .map(JsonObject.class::cast)
                .filter(file ->
                        file.getBoolean("partial") || !file.getString("status").equals("done"))
                .map(file -> file.getString("message"))
                .toList();
    }

    private static JsonObject send(Path... files) throws IOException {
        return new LakeHttp(target)
                .upload(Stream.of(files).map(LakeHttp.Upload::new).toArray(LakeHttp.Upload[]::new));
    }

    private static String importAnew(Path file) throws IOException {
        target.switchToNewAccount();
        return String.join(" ", problems(send(file)));
    }

    @Test
    void anUploadedExportGivesTheSameRecordsEditsTimelineAndFiles() throws Exception {
        target.switchToNewAccount();
        var imported = new LakeHttp(target);
        assertEquals(List.of(), problems(send(withOriginals.file())));
        assertEquals(AccountTable.list(Export.EXPORTED), listFilled(source, Export.EXPORTED), "Each needs a row.");
        target.settle();
        assertSameAsSource();
        assertEquals(List.of(), listFilled(target, Export.OMITTED));
        for (String list : List.of("stays", "moves", "notes", "corrections")) {
            assertFalse(http.json("/api/" + list).getJsonArray(list).isEmpty(), list);
            assertEquals(withoutColours(http, list), withoutColours(imported, list));
        }
        var media = new MediaLake(target);
        media.lake().settle();
        assertArrayEquals(photo, media.bytes(media.url("media", "a.jpg") + "/original"));
        assertTrue(media.text(media.url("mail", "Kept") + "/original").contains("Apricot"));

        send(plain.file(), SAMPLES.resolve("vcf.vcf"), folder.resolve("mixed.zip"), folder.resolve("points.csv"));
        target.settle();
        assertSameAsSource();
        assertDeletedWithRecords();
    }

    /** The file must never change. A new format version gets a file of its own. */
    @Test
    void formatOneStillGivesWhatItSays() throws Exception {
        var stored = ExportedZip.read(Path.of("src/test/resources/exports/format-1.zip"));
        assertEquals("", importAnew(stored.file()));
        var again = ExportedZip.download(target, "", folder.resolve("again.zip"));
        for (String name : List.of("edits-0001", "points", "measurements", "items", "items-hidden")) {
            assertEquals(stored.lines(name + ".ndjson"), again.lines(name + ".ndjson"), name);
        }
    }

    @Test
    void rereadingKeepsAnEditUndoneAndRepeatingTheImportAddsIt() throws Exception {
        target.switchToNewAccount();
        Path file = Path.of("src/test/resources/exports/format-1.zip");
        String id = send(file).getString("id");
        var imported = new LakeHttp(target);
        String note = "/api/corrections/00f8ae2a-17e0-45d9-a251-a39ec1719817";
        assertEquals(2, imported.send(target.request(note).DELETE()).statusCode() / 100);
        // As if an older version of the lake had read it.
        target.database().queryText("with old as (update reading set due = now()) select 'done'");
        JsonObject again = target.awaitEnd(target.client.reread(id, false, List.of()));
        assertTrue(again.encode().contains("Re-reading does not add the edits"), again::encode);
        assertFalse(imported.text("/api/notes").contains("Moved in."));

        target.client.undo(again.getString("id"));
        send(file);
        assertTrue(imported.text("/api/notes").contains("Moved in."));
    }

    @Test
    void anotherFolderWithTheNameOfTheOriginalsIsRead() throws IOException {
        target.switchToNewAccount();
        Path zip = Takeout.zip(folder.resolve("own.zip"), "lake-originals/2018/points.csv", points());
        assertEquals(200, send(zip).getLong("stored"));
    }

    @Test
    void itHoldsNothingOfAnotherAccount() throws Exception {
        assertEquals("", importAnew(Path.of("src/test/resources/exports/format-1.zip")));
        target.settle();
        target.switchToNewAccount();
        var empty = ExportedZip.download(target, "?originals=true", folder.resolve("empty.zip"));
        assertEquals(0, empty.entries().remove("lake-originals/SHA256SUMS").length);
        empty.entries().remove("manifest.ndjson");
        assertEquals(11, empty.entries().size());
        empty.entries().keySet().forEach(name -> assertEquals(List.of(), empty.lines(name), name));
    }

    @Test
    void itHoldsNoCredentialsAndNothingDeleted() {
        for (String text : List.of("Damson", "48.7654321", deviceKey, source.token(), "key_hash", "token_hash")) {
            assertEquals(List.of(), withOriginals.find(text), text);
        }
        assertEquals(List.of("items-hidden.ndjson"), withOriginals.find("Bilberry"));
        assertEquals(
                List.of(),
                plain.entries().keySet().stream()
                        .filter(name -> name.contains("originals"))
                        .toList());
    }

    @Test
    void anUploadWithDeletedDataIsReplacedByItsOtherMedia() {
        assertArrayEquals(cleanUpload, withOriginals.entries().get("lake-originals/uploads/clean.zip"));
        assertArrayEquals(photo, withOriginals.entries().get("lake-originals/media/Album/a.jpg"));
        assertFalse(withOriginals.entries().containsKey("lake-originals/media/b.jpg"));
        assertEquals(
                List.of("lake-originals/mail.mbox"),
                withOriginals.find("From a@example.org Sat Feb  1 10:00:00 2020\nFrom:"));
        assertEquals(
                List.of("mixed.zip deleted-data", "points.csv deleted-data", "all.mbox hidden"),
                withOriginals.lines("originals-omitted.ndjson").stream()
                        .map(JsonObject::new)
                        .map(line -> line.getString("name") + " " + line.getString("code"))
                        .toList());
    }

    @Test
    void anImportNeverDeletes() throws IOException {
        target.switchToNewAccount();
        send(folder.resolve("points.csv"), folder.resolve("mixed.zip"));
        Path edits = folder.resolve("edits-0001.ndjson");
        Takeout.file(edits, new String(plain.entries().get("edits-0001.ndjson"), UTF_8));
        String report = send(edits).encode();
        assertTrue(report.contains("was deleted in the export, but not here"), report);
        assertTrue(report.contains("stay because this account has them: 1."), report);
        var imported = new LakeHttp(target);
        assertTrue(imported.text("/api/export?kind=points").contains("48.7654321"));
        String mail = imported.text("/api/export?kind=mail");
        assertTrue(mail.contains("Damson") && !mail.contains("Bilberry"), mail);
        assertTrue(imported.text("/api/stays").contains("Grandma"));
    }

    @Test
    void aTruncatedOrAlteredExportIsReported() throws IOException {
        byte[] whole = Files.readAllBytes(plain.file());
        String cut = importAnew(Files.write(folder.resolve("cut.zip"), Arrays.copyOf(whole, 300)));
        assertTrue(cut.contains("again"), cut);

        String altered = importAnew(plain.rewrite(folder.resolve("altered.zip"), files -> {
            files.remove("items.ndjson");
            files.remove("measurements.ndjson");
            for (String name : List.of("points.ndjson", "edits-0001.ndjson")) {
                files.put(
                        name,
                        new String(files.get(name), UTF_8)
                                .replace("51.34", "51.35")
                                .getBytes(UTF_8));
            }
        }));
        assertTrue(altered.contains("it lacks measurements.ndjson, items.ndjson"), altered);
        assertTrue(altered.contains("checksum is wrong. Its readable records were imported"), altered);
        assertTrue(altered.contains("checksum is wrong. None of its edits"), altered);
        assertEquals(List.of(), rows(target, "correction"));
    }

    @Test
    void aReplacedOriginalIsReported() throws IOException {
        String report = importAnew(withOriginals.rewrite(folder.resolve("replaced.zip"), files -> {
            files.keySet().removeIf(name -> !name.startsWith("lake-originals/"));
            files.put("lake-originals/media/Album/a.jpg", Arrays.copyOf(photo, photo.length - 1));
        }));
        assertTrue(report.contains("Originals were changed, added or removed"), report);
        String checksums = new String(withOriginals.entries().get("lake-originals/SHA256SUMS"), UTF_8);
        assertTrue(checksums.contains(new Sha256().add(photo).hex() + "  media/Album/a.jpg\n"), checksums);
    }

    @Test
    void aLinkStartsOneExportOfItsOwnAccount() throws Exception {
        var media = new MediaLake(source);
        JsonObject link =
                new JsonObject(http.post("/api/export/link", new JsonObject()).body());
        String url = link.getString("url");
        String forged = url.substring(0, url.length() - 8) + "AAAAAAAA";
        assertEquals(403, media.send(media.anonymous(forged)).statusCode());
        assertEquals(401, media.send(media.anonymous("/api/export")).statusCode());

        HttpResponse<byte[]> response = media.send(media.anonymous(url + "&kind=mail"));
        assertTrue(new String(response.body(), UTF_8).contains("Apricot"));
        assertEquals(
                link.getString("id"),
                response.headers().firstValue("Lake-Export").orElseThrow());
        assertEquals(403, media.send(media.anonymous(url)).statusCode());
    }
}
