package datapunk.lake.acceptance.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.Balance;
import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damaged, wrong and hostile files, imported into a lake with 256 MB of heap. */
@Tag("integrity")
class BadInputIT {
    private static final int RECORDS = 3000;

    @TempDir
    static Path folder;

    private static TestDatabase database;
    private static LakeProgram program;
    private static LakeProgram.ServingLake lake;
    private static List<String> empty;

    @BeforeAll
    static void start() {
        database = LakeUnderTest.newDatabase();
        program = new LakeProgram(folder.resolve("data"), database.url());
        lake = program.up();
        empty = DatabaseContent.of(database);
    }

    @AfterAll
    static void stop() {
        lake.close();
        program.close();
    }

    /** Every import can be undone, and the lake is then as it was before. */
    @AfterEach
    void undoAll() {
        lake.client().imports().forEach(i -> lake.client().undo(((JsonObject) i).getString("id")));
        assertEquals(empty, DatabaseContent.of(database));
    }

    private static JsonObject load(Path... files) {
        return LakeUnderTest.awaitEnd(lake.client(), lake.client().startImport(List.of(files)));
    }

    private static long fixes() {
        return lake.client().summary().getLong("fixes");
    }

    private static void refused(Path file, String what) {
        JsonObject ledger = load(file);
        assertEquals("failed", ledger.getString("status"));
        assertEquals(0, ledger.getLong("read"));
        String message = Balance.files(ledger).getFirst().getString("message");
        assertTrue(message.startsWith(what), message);
        assertTrue(message.contains("Expected a Google Takeout"), message);
    }

    @Test
    void recordsBeforeTheEndOfATruncatedZipAreKept() throws IOException {
        Path whole = Takeout.zip(
                folder.resolve("whole.zip"),
                "Takeout/a/Records.json",
                Takeout.records(0, RECORDS),
                "Takeout/b/Records.json",
                Takeout.records(RECORDS, 2 * RECORDS));
        byte[] bytes = Files.readAllBytes(whole);
        Path cut = Files.write(folder.resolve("cut.zip"), Arrays.copyOf(bytes, bytes.length * 3 / 4));
        JsonObject ledger = load(cut);
        assertEquals("done", ledger.getString("status"));
        assertEquals(RECORDS, Balance.file(ledger, "a/Records.json").getLong("stored"));
        assertFalse(Balance.file(ledger, "a/Records.json").getBoolean("partial"));
        JsonObject second = Balance.file(ledger, "b/Records.json");
        assertTrue(second.getBoolean("partial"), second::encode);
        assertTrue(second.getLong("stored") > RECORDS / 4, second::encode);
        assertTrue(Balance.files(ledger).getFirst().getBoolean("partial"), ledger::encodePrettily);
        assertEquals(ledger.getLong("stored"), fixes());
    }

    @Test
    void aCorruptEntryDoesNotAffectTheOthers() throws IOException {
        Path file = folder.resolve("corrupt.zip");
        Takeout.zip(
                file,
                "a/Records.json",
                Takeout.records(0, RECORDS),
                "b/Records.json",
                Takeout.records(RECORDS, 2 * RECORDS),
                "c/Records.json",
                Takeout.records(2 * RECORDS, 3 * RECORDS));
        byte[] bytes = Files.readAllBytes(file);
        for (int i = bytes.length / 2; i < bytes.length / 2 + 40; i++) {
            bytes[i] ^= 0x55;
        }
        Files.write(file, bytes);
        JsonObject ledger = load(file);
        assertEquals("done", ledger.getString("status"));
        assertEquals(RECORDS, Balance.file(ledger, "a/Records.json").getLong("stored"));
        assertEquals(RECORDS, Balance.file(ledger, "c/Records.json").getLong("stored"));
        JsonObject damaged = Balance.file(ledger, "b/Records.json");
        assertTrue(damaged.getBoolean("partial"), damaged::encode);
        assertTrue(damaged.getString("message").contains("kept"), damaged::encode);
    }

    @Test
    void recordsBeforeTheEndOfATruncatedJsonAreKept() {
        String whole = Takeout.records(0, RECORDS);
        JsonObject ledger = load(Takeout.file(folder.resolve("cut.json"), whole.substring(0, whole.length() / 2)));
        JsonObject file = Balance.files(ledger).getFirst();
        assertEquals("done", ledger.getString("status"));
        assertTrue(file.getBoolean("partial"), file::encode);
        assertTrue(file.getLong("stored") >= RECORDS / 2 - 2, file::encode);
        assertFalse(file.getString("message").isBlank());
        assertEquals(file.getLong("stored"), fixes());
    }

    @Test
    void filesOfAnotherKindAreNamedForWhatTheyAre() {
        refused(Takeout.file(folder.resolve("Records.json"), "Rar!"), "This is a RAR archive");
        refused(
                Takeout.file(
                        folder.resolve("archive.html"),
                        "<!DOCTYPE html><html><head><title>Archive content</title></head><body>Your archive</body></html>"),
                "This is the index page of a Google archive");
        refused(Takeout.file(folder.resolve("empty.json"), ""), "This file is empty");
    }

    @Test
    void impossibleRecordsAreQuarantinedWithReasonOffsetAndSample() {
        String soon = "2016-01-01T00:00:0";
        Path file = Takeout.file(
                folder.resolve("impossible.json"),
                Takeout.records(
                        Takeout.location(910_000_000, 80_000_000, 5, soon + "1Z"),
                        Takeout.location(500_000_000, 80_000_000, 5, "1970-01-01T00:00:00Z"),
                        Takeout.location(500_000_000, 80_000_000, 5, "2106-02-07T06:28:15Z"),
                        Takeout.location(500_000_000, 3_074_967_296L, 5, soon + "4Z"),
                        Takeout.location(500_000_000, 80_000_000, 5, soon + "5Z")));
        JsonObject ledger = load(file);
        assertEquals(5, ledger.getLong("read"));
        assertEquals(2, ledger.getLong("stored"));
        assertEquals(3, ledger.getLong("rejected"));
        assertEquals(
                "-122.0000000",
                database.queryText("select lon::numeric(10,7) from fix order by time limit 1"),
                "E7 overflow is mended");
        JsonObject quarantine = lake.client().rejects(ledger.getString("id"), 10);
        assertEquals(3, quarantine.getLong("total"));
        Map<String, JsonObject> found = new TreeMap<>();
        quarantine
                .getJsonArray("rejects")
                .forEach(r -> found.put(((JsonObject) r).getString("reason"), (JsonObject) r));
        assertEquals(
                List.of("latitude-out-of-range", "time-epoch-zero", "time-in-future"), List.copyOf(found.keySet()));
        String text = LakeProgram.text(file);
        for (JsonObject reject : found.values()) {
            int position = Math.toIntExact(reject.getLong("position"));
            assertTrue(text.startsWith("{\"latitudeE7\"", position), reject::encode);
            assertFalse(reject.getString("fragment").isBlank(), reject::encode);
            assertEquals("impossible.json", reject.getString("path"));
        }
        assertTrue(found.get("time-in-future").getString("fragment").contains("2106"));
    }

    @Test
    void placesAndVisitsOfImpossibleYearsAreQuarantined() {
        String place = "<wpt lat=\"50\" lon=\"8\"><time>%s</time><name>%s</name></wpt>";
        Path gpx = Takeout.file(
                folder.resolve("ages.gpx"),
                "<gpx>" + place.formatted("0001-01-01T00:00:00Z", "first") + "<wpt lat=\"50\" lon=\"8\"/>"
                        + place.formatted("9999-12-31T00:00:00Z", "last")
                        + place.formatted("2016-01-01T00:00:00Z", "good") + "</gpx>");
        Path visits = Takeout.file(
                folder.resolve("ages.json"),
                "{\"timelineObjects\":[{\"placeVisit\":{\"location\":{\"latitudeE7\":500000000,\"longitudeE7\":80000000},"
                        + "\"duration\":{\"startTimestamp\":\"0001-01-01T00:00:00Z\","
                        + "\"endTimestamp\":\"9999-12-31T00:00:00Z\"}}}]}");
        JsonObject ledger = load(gpx, visits);
        assertEquals(2, ledger.getLong("stored"), ledger::encodePrettily);
        assertEquals(3, ledger.getLong("rejected"), ledger::encodePrettily);
        List<String> reasons = lake.client().rejects(ledger.getString("id"), 10).getJsonArray("rejects").stream()
                .map(r -> ((JsonObject) r).getString("reason"))
                .sorted()
                .toList();
        assertEquals(List.of("time-before-1990", "time-before-1990", "time-in-future"), reasons);
    }

    @Test
    void ofTwoJoinedFilesTheFirstIsKeptAndTheSecondIsNamed() {
        String records = Takeout.records(0, 10);
        JsonObject ledger = load(Takeout.file(folder.resolve("joined.json"), records + Takeout.records(10, 20)));
        JsonObject file = Balance.files(ledger).getFirst();
        assertEquals(10, fixes());
        assertTrue(file.getBoolean("partial"), file::encode);
        assertTrue(file.getString("message").contains("at byte " + records.length()), file::encode);
    }

    @Test
    void aStringOfAHundredMegabytesDoesNotStopTheRest() throws IOException {
        Path file = folder.resolve("string.json");
        try (OutputStream out = Files.newOutputStream(file)) {
            write(out, "{\"locations\":[" + location(1) + ",{\"latitudeE7\":500000000,\"note\":\"");
            byte[] much = "a".repeat(1 << 20).getBytes(StandardCharsets.US_ASCII);
            for (int i = 0; i < 100; i++) {
                out.write(much);
            }
            write(out, "\"}," + location(2) + "]}");
        }
        JsonObject ledger = load(file);
        assertEquals("done", ledger.getString("status"));
        assertEquals(2, fixes(), ledger::encodePrettily);
        assertEquals(1, ledger.getLong("rejected"), ledger::encodePrettily);
    }

    @Test
    void deepNestingDoesNotStopTheRest() throws IOException {
        Path file = folder.resolve("deep.json");
        try (OutputStream out = Files.newOutputStream(file)) {
            write(out, "{\"locations\":[" + location(1) + ",{\"latitudeE7\":500000000,\"x\":");
            write(out, "[".repeat(1_000_000) + "]".repeat(1_000_000));
            write(out, "}," + location(2) + "]}");
        }
        JsonObject ledger = load(file);
        assertEquals("done", ledger.getString("status"), ledger::encodePrettily);
        assertEquals(2, fixes(), ledger::encodePrettily);
        assertEquals(1, ledger.getLong("rejected"), ledger::encodePrettily);
    }

    /** A zip with one photo that its directory lists this many times, while the end of the zip says 5. */
    private static Path liar(int entries) throws IOException {
        Path honest = Takeout.zip(folder.resolve("one.zip"), "photos/0000000.jpg", "\u00ff\u00d8\u00ff");
        ByteBuffer zip = ByteBuffer.wrap(Files.readAllBytes(honest)).order(ByteOrder.LITTLE_ENDIAN);
        int end = zip.capacity() - 22;
        int start = zip.getInt(end + 16);
        byte[] entry = Arrays.copyOfRange(zip.array(), start, end);
        zip.putShort(end + 8, (short) 5).putShort(end + 10, (short) 5).putInt(end + 12, entries * entry.length);
        Path file = folder.resolve("liar.zip");
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            out.write(zip.array(), 0, start);
            for (int i = 0; i < entries; i++) {
                byte[] number = String.valueOf(1_000_000 + i).getBytes(StandardCharsets.US_ASCII);
                System.arraycopy(number, 0, entry, 46 + "photos/".length(), number.length);
                out.write(entry);
            }
            out.write(zip.array(), end, 22);
        }
        return file;
    }

    @Test
    void aZipThatHidesAMillionEntriesNeedsLittleMemoryAndCanBeCancelled() throws IOException {
        String id = lake.client().startImport(List.of(liar(1_000_000)));
        Await.until(
                "photos are being read",
                () -> lake.client().ledger(id).getJsonArray("files").size() > 1);
        lake.client().cancel(id);
        assertEquals("cancelled", LakeUnderTest.awaitEnd(lake.client(), id).getString("status"));
        assertEquals(
                "done",
                load(Takeout.file(folder.resolve("after.json"), Takeout.records(0, 5)))
                        .getString("status"));
    }

    @Test
    void anEntryThatWouldLeaveTheArchiveIsRefused() {
        Path file = Takeout.zip(
                folder.resolve("slip.zip"),
                "../../../evil/Records.json",
                Takeout.records(0, 10),
                "Takeout/Records.json",
                Takeout.records(10, 30));
        JsonObject ledger = load(file);
        assertEquals(20, fixes());
        JsonObject evil = Balance.file(ledger, "evil/Records.json");
        assertEquals("failed", evil.getString("status"));
        assertEquals(0, evil.getLong("read"));
        assertFalse(evil.getString("message").isBlank());
    }

    @Test
    void aLinkInATarIsRefused() throws IOException {
        Path file = folder.resolve("link.tgz");
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
            var link = new TarArchiveEntry("Takeout/Records.json", TarConstants.LF_SYMLINK);
            link.setLinkName("/etc/passwd");
            tar.putArchiveEntry(link);
            tar.closeArchiveEntry();
            byte[] records = Takeout.records(0, 20).getBytes(StandardCharsets.UTF_8);
            var honest = new TarArchiveEntry("Takeout/Other.json");
            honest.setSize(records.length);
            tar.putArchiveEntry(honest);
            tar.write(records);
            tar.closeArchiveEntry();
        }
        JsonObject ledger = load(file);
        assertEquals(20, fixes());
        JsonObject link = Balance.file(ledger, "Takeout/Records.json");
        assertEquals("failed", link.getString("status"));
        assertTrue(link.getString("message").contains("link"), link::encode);
    }

    @Test
    void aDecompressionBombIsAbandoned() throws IOException {
        Path file = folder.resolve("bomb.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("Takeout/Records.json"));
            write(zip, "{\"locations\":[" + location(1) + ",");
            byte[] blanks = " ".repeat(1 << 20).getBytes(StandardCharsets.US_ASCII);
            for (int i = 0; i < 120; i++) {
                zip.write(blanks);
            }
            write(zip, location(2) + "]}");
            zip.closeEntry();
        }
        JsonObject ledger = load(file);
        JsonObject entry = Balance.file(ledger, "Takeout/Records.json");
        assertTrue(entry.getBoolean("partial"), ledger::encodePrettily);
        assertTrue(entry.getString("message").contains("bomb"), entry::encode);
        assertEquals(1, fixes());
    }

    @Test
    void twoImportsOfTheSameDaysAtTheSameTimeStoreEveryRecordOnce() {
        Path left = Takeout.file(folder.resolve("left.json"), Takeout.records(0, 2 * RECORDS));
        Path right = Takeout.file(folder.resolve("right.json"), Takeout.records(RECORDS, 3 * RECORDS));
        String first = lake.client().startImport(List.of(left));
        String second = lake.client().startImport(List.of(right));
        JsonObject one = LakeUnderTest.awaitEnd(lake.client(), first);
        JsonObject other = LakeUnderTest.awaitEnd(lake.client(), second);
        assertEquals(3 * RECORDS, fixes());
        assertEquals(3 * RECORDS, one.getLong("stored") + other.getLong("stored"));
        assertEquals(RECORDS, one.getLong("duplicate") + other.getLong("duplicate"));
    }

    private static String location(int second) {
        return Takeout.location(500_000_000, 80_000_000, 5, "2016-01-01T00:00:0" + second + "Z");
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
