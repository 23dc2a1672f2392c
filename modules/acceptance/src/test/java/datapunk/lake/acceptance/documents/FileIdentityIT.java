package datapunk.lake.acceptance.documents;

import static datapunk.lake.acceptance.support.MediaLake.tgz;
import static datapunk.lake.acceptance.support.MediaLake.zip;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.zip.ZipEntry.DEFLATED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.sample.PdfWriter;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that have one name, one size and the same first bytes. Each test has an account of its own. */
@Tag("integrity")
class FileIdentityIT {
    private static final byte[] FIRST = writeStatement(1);
    private static final byte[] SECOND = writeStatement(2);
    private static final byte[] THIRD = writeStatement(3);

    @TempDir
    static Path data;

    private static LakeUnderTest lake;
    private static MediaLake media;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        lake = LakeUnderTest.fresh(data);
        media = new MediaLake(lake);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @BeforeEach
    void useNewAccount() {
        lake.switchToNewAccount();
    }

    private static byte[] writeStatement(int balance) {
        return ("Terms of the bank.\n".repeat(400) + "Balance " + balance).getBytes(UTF_8);
    }

    private static byte[] writeScan() throws IOException {
        var bytes = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(64, 64, BufferedImage.TYPE_INT_RGB), "bmp", bytes);
        return bytes.toByteArray();
    }

    private static String hash(byte[] bytes) {
        return new Sha256().add(bytes).hex();
    }

    private String upload(String name, byte[] bytes, boolean keep) throws IOException {
        var file = new LakeHttp.Upload(Files.write(folder.resolve(name), bytes));
        var started =
                media.http().post("/api/imports", media.http().transfer(file).put("keep", keep));
        JsonObject report = lake.awaitEnd(new JsonObject(started.body()).getString("id"));
        assertEquals("done", report.getString("status"), report::encode);
        lake.settle();
        return report.getString("id");
    }

    /** Returns the IDs of the account's items that have no time. */
    private static List<String> listIds() {
        String ids = lake.database()
                .queryText(
                        "select coalesce(string_agg(distinct id::text, ' '), '') from item where t = '-infinity' and shard_key = "
                                + lake.readAccountId());
        return Stream.of(ids.split(" "))
                .filter(id -> !id.isEmpty())
                .map(id -> new ItemId(ItemId.NO_TIME, UUID.fromString(id)).text())
                .toList();
    }

    /** Asserts that there is exactly one item for each file, which serves it. Returns the IDs by the files' hashes. */
    private static Map<String, String> assertServed(byte[]... files) throws Exception {
        Map<String, String> ids = new HashMap<>();
        List<String> served = new ArrayList<>();
        for (String id : listIds()) {
            served.add(hash(media.bytes("/api/media/" + id + "/original")));
            ids.put(served.getLast(), id);
        }
        assertEquals(
                Stream.of(files).map(FileIdentityIT::hash).sorted().toList(),
                served.stream().sorted().toList());
        return ids;
    }

    private static JsonObject change(String action, String... ids) {
        var response = media.http().post("/api/items/" + action, JsonObject.of("ids", List.of(ids)));
        assertEquals(200, response.statusCode(), response::body);
        lake.settle();
        return new JsonObject(response.body());
    }

    @Test
    void changingAnyOneByteGivesAnotherItemThatServesItsOwnBytes() throws Exception {
        var random = new Random(4096);
        var pdf = new ByteArrayOutputStream();
        pdf.writeBytes(PdfWriter.write("Statement"));
        pdf.writeBytes("% padding\n".repeat(800).getBytes(UTF_8));
        byte[] video = ("\0\0\0\20ftypisom\0\0\0\0\0\0\0\0mdat" + "\1".repeat(200_000)).getBytes(UTF_8);
        byte[] longText = "Beyond the stored text.\n".repeat(20_000).getBytes(UTF_8);
        var originals = List.of(
                Map.entry("a.txt", FIRST),
                Map.entry("a.md", longText),
                Map.entry("a.pdf", pdf.toByteArray()),
                Map.entry("a.bmp", writeScan()),
                Map.entry("a.mp4", video));
        Map<String, byte[]> zipped = new HashMap<>();
        Map<String, byte[]> packed = new HashMap<>();
        for (var original : originals) {
            byte[] bytes = original.getValue();
            zipped.put(original.getKey(), bytes);
            // The first bytes decide the format.
            for (int position :
                    List.of(4096, bytes.length - 1, random.nextInt(64, 4096), random.nextInt(4097, bytes.length - 1))) {
                byte[] changed = bytes.clone();
                changed[position] = (byte) (changed[position] ^ 1);
                (random.nextBoolean() ? zipped : packed).put(position + "/" + original.getKey(), changed);
            }
        }
        upload("some.zip", zip(DEFLATED, zipped), true);
        upload("others.tgz", tgz(packed), true);
        zipped.putAll(packed);
        byte[][] all = zipped.values().toArray(byte[][]::new);
        Map<String, String> ids = assertServed(all);
        upload("all.zip", zip(DEFLATED, zipped), true);
        assertEquals(ids, assertServed(all));
    }

    @Test
    void aDeletionRemovesNoOtherFileEvenAfterAnExport() throws Exception {
        upload("statement.txt", FIRST, false);
        upload("statement.txt", SECOND, false);
        change("delete", assertServed(FIRST, SECOND).get(hash(FIRST)));
        upload("statement.txt", THIRD, false);
        change("delete", assertServed(SECOND, THIRD).get(hash(SECOND)));
        String id = assertServed(THIRD).get(hash(THIRD));
        String shapes = media.text("/api/shapes?kind=document");
        assertTrue(shapes.contains("Balance 3") && !shapes.contains(hash(THIRD).substring(0, 32)), shapes);

        byte[] export = media.bytes("/api/export?originals=true");
        lake.switchToNewAccount();
        upload("export.zip", export, true);
        byte[] fourth = writeStatement(4);
        upload(
                "all.zip",
                zip(
                        DEFLATED,
                        Map.of(
                                "0/statement.txt",
                                fourth,
                                "1/statement.txt",
                                FIRST,
                                "2/statement.txt",
                                SECOND,
                                "3/statement.txt",
                                THIRD)),
                true);
        assertEquals(id, assertServed(THIRD, fourth).get(hash(THIRD)));
    }

    @Test
    void identicalDocumentsAreRemovedAsOneAndDoNotReturnUnderANewName() throws Exception {
        upload(
                "all.zip",
                zip(DEFLATED, Map.of("result.txt", FIRST, "result (1).txt", FIRST, "2/result.txt", SECOND)),
                true);
        String id = media.url("document", "result (1).txt").replace("/api/media/", "");
        change("hide", id);
        assertServed(SECOND);
        change("restore", id);
        assertServed(FIRST, FIRST, SECOND);

        String email =
                "From: a@example.org\nTo: b@example.org\nMessage-ID: <1@example.org>\nDate: 1 Feb 2020 10:00:00 +0000\nSubject: Results\n"
                        + "Content-Disposition: attachment; filename=lab.txt\nContent-Transfer-Encoding: base64\n\n"
                        + Base64.getMimeEncoder().encodeToString(FIRST);
        upload("lab.eml", email.getBytes(UTF_8), true);
        assertEquals(
                JsonArray.of(
                        JsonObject.of("name", "lab.txt", "email", "Results", "removed", false),
                        JsonObject.of("name", "result.txt", "email", null, "removed", true)),
                change("delete", id).getJsonArray("copies"));
        upload("renamed.txt", FIRST, true);
        assertServed(SECOND);
    }

    @Test
    void aSinglePictureWithoutADateIsKeptAndItsDeletedTwinIsNeverServed() throws Exception {
        byte[] scan = writeScan();
        byte[] twin = writeScan();
        twin[twin.length - 1] = 1;
        String first = upload("scan.bmp", scan, true);
        upload("scan.bmp", twin, true);
        assertEquals(2, media.http().json("/api/photos/days").getLong("total"));
        change("delete", assertServed(scan, twin).get(hash(twin)));
        upload("both.zip", zip(DEFLATED, Map.of("1/scan.bmp", twin, "2/scan.bmp", scan)), true);
        media.http().send(lake.request("/api/imports/" + first).DELETE());
        lake.settle();
        assertServed(scan);
    }

    /** Changes the account's rows to what an older release has stored. */
    private static void update(String change) throws SQLException {
        try (var connection = lake.database().connect();
                var statement = connection.createStatement()) {
            statement.execute(change + " where shard_key = " + lake.readAccountId());
        }
    }

    @Test
    void theItemsLocationsAndMarksOfOlderReleasesStayValid() throws Exception {
        upload("statement.txt", FIRST, true);
        String id = assertServed(FIRST).get(hash(FIRST));
        update("update item set attributes = attributes - 'content hashes'");
        String second = upload("statement.txt", SECOND, true);
        update("update media_file set checksum = null, item = '"
                + ItemId.parse(id).orElseThrow().item() + "'");
        reread(second);
        assertEquals(id, assertServed(FIRST, SECOND).get(hash(FIRST)));
        assertEquals(2, media.count("media_file where shard_key = " + lake.readAccountId()));

        change("delete", id);
        update("update removed_item set family = null, checksums = '{}', copies = false");
        upload("all.zip", zip(DEFLATED, Map.of("1/statement.txt", THIRD, "2/statement.txt", FIRST)), true);
        assertServed(SECOND);
    }

    private static void reread(String id) {
        var started = media.http().post("/api/imports/" + id + "/reread", JsonObject.of());
        lake.awaitEnd(new JsonObject(started.body()).getString("id"));
        lake.settle();
    }

    private Path writeFolder(String name, byte[] statement) throws IOException {
        Path file = Files.write(Files.createDirectories(folder.resolve(name)).resolve("account.txt"), statement);
        return Files.setLastModifiedTime(file, FileTime.fromMillis(0)).getParent();
    }

    @Test
    void foldersWhoseFilesAgreeInNameSizeAndTimeAreAllRead() throws Exception {
        lake.switchTo(lake.localKey());
        byte[][] files = {writeStatement(5), writeStatement(6), writeStatement(7), writeStatement(8)};
        lake.load(writeFolder("2021", files[0]), writeFolder("2022", files[1]));
        lake.load(writeFolder("other/2021", files[2]));
        change("hide", assertServed(files[0], files[1], files[2]).values().toArray(String[]::new));
        String id = lake.load(writeFolder("2021", files[3])).getString("id");

        long readings = media.count("reading");
        lake.load(folder.resolve("2021"));
        writeFolder("2021", files[3]);
        reread(id);
        assertEquals(readings, media.count("reading"), "a repeated import and a re-read find the earlier result");
        change("hide", assertServed(files[3]).get(hash(files[3])));
    }

    @Test
    void aFileThatWasOverwrittenIsServedOnlyAsItsNewDocument() throws Exception {
        lake.switchTo(lake.localKey());
        Path file = Files.write(folder.resolve("statement.txt"), FIRST);
        lake.loadInPlace(file);
        String old = assertServed(FIRST).get(hash(FIRST));
        lake.loadInPlace(Files.write(file, SECOND));
        assertEquals("404 media-moved", media.refusal("/api/media/" + old + "/original"));
        change("hide", old);
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        change("hide", assertServed(SECOND).get(hash(SECOND)));
    }
}
