package datapunk.lake.formats.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.formats.FileWalker;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.formats.TemporaryFolders;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.formats.archive.ArchiveLimits;
import datapunk.lake.formats.chrome.ChromeHistoryReader;
import datapunk.lake.formats.documents.DocumentReader;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BrowserHistoryReaderTest {
    private static final BrowserHistoryReader READER = new BrowserHistoryReader();
    private static final FormatReaders READERS = new FormatReaders(List.of(READER, new DocumentReader()));
    private static final String PLACES = "create table moz_places(id integer primary key, url text, title text)";
    private static final String VISITS =
            "create table moz_historyvisits(id integer primary key, place_id integer, visit_date integer, source text)";
    private static final String PAGE = "insert into moz_places values (1, 'https://a/', 'A'), (2, 'https://b/', null)";
    private static final int PAGE_SIZE = 4096;

    @TempDir
    private Path folder;

    private static String visits(int from, int to) {
        return "with recursive n(i) as (select " + from + " union all select i + 1 from n where i < " + to
                + ") insert into moz_historyvisits select i, 1, 1600000000000000 + i, '' from n";
    }

    private static void run(Connection connection, String... statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private byte[] database(String... statements) throws SQLException, IOException {
        Path file = Files.createTempFile(folder, "", ".db");
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            run(connection, "pragma synchronous = off");
            run(connection, statements);
        }
        return Files.readAllBytes(file);
    }

    private static CollectingSink walk(byte[] bytes) {
        return new RecordingVisitor().walk(new FileWalker(READERS), bytes).all();
    }

    private static List<String> summary(CollectingSink sink) {
        return sink.items().stream()
                .map(item -> item.feed().name() + " "
                        + Instant.ofEpochMilli(item.span().start().orElseThrow()) + " "
                        + item.texts().title() + " " + item.texts().links())
                .toList();
    }

    @Test
    void aVisitOfChromeIsTheSameItemAsInTakeout() {
        ItemRecord visit = walk(SampleFiles.of("browser-history")).items().getFirst();
        ItemRecord synced = CollectingSink.of(new ChromeHistoryReader(), SampleFiles.of("google-chrome-history"))
                .only(ObservationKind.WEB_VISIT);

        assertEquals(
                List.of(synced.id(), synced.span(), synced.texts()), List.of(visit.id(), visit.span(), visit.texts()));
        assertTrue(visit.attributes().contains("\"transition\":805306369"));
    }

    @Test
    void firefoxHasMicrosecondsOrMillisecondsAndBadRowsAreRejected() throws Exception {
        CollectingSink sink = walk(database(
                PLACES,
                VISITS,
                PAGE,
                "insert into moz_places values (3, 'data:' || hex(zeroblob(2000000)), '')",
                "insert into moz_historyvisits values (1, 1, 1600000000000999, ''), (2, 9, 1, ''), (3, 1, null, ''),"
                        + " (4, 3, 1, ''), (5, 1, 'x', ''), (6, 2, 1600000001000, null)"));

        assertEquals(
                List.of("firefox 2020-09-13T12:26:40Z A [https://a/]", "firefox 2020-09-13T12:26:41Z  [https://b/]"),
                summary(sink));
        assertEquals(
                List.of("url-missing", "time-missing", "row-unreadable", "time-invalid"),
                sink.rejects.stream().map(CollectingSink.Reject::reason).toList());
        assertEquals(6, sink.counted("moz_historyvisits"));
    }

    @Test
    void safariHasSecondsSince2001AndTheTitleInTheVisit() throws Exception {
        byte[] bytes = database(
                "create table history_items(id integer primary key, url text)",
                "create table history_visits(id integer primary key, history_item integer, visit_time real, title text)",
                "insert into history_items values (1, 'https://a/')",
                "insert into history_visits values (1, 1, 86400.25, 'A')");

        assertEquals(List.of("safari 2001-01-02T00:00:00.250Z A [https://a/]"), summary(walk(bytes)));
    }

    @Test
    void aTruncatedDatabaseKeepsItsFirstVisits() throws Exception {
        byte[] whole = database(PLACES, VISITS, PAGE, visits(1, 5000));

        CollectingSink sink = walk(Arrays.copyOf(whole, (whole.length / 2) + 100));

        assertTrue(sink.records.size() > 2000, () -> sink.records.size() + " visits");
        assertTrue(sink.partial.getFirst().contains("truncated"));
    }

    @Test
    void readingContinuesBehindDamagedPages() throws Exception {
        byte[] bytes = database(PLACES, VISITS, PAGE, visits(1, 5000));
        int lost = 0;
        for (int page : new int[] {3, 10, 11, 15}) {
            lost += ByteBuffer.wrap(bytes).getChar((page * PAGE_SIZE) + 3);
            Arrays.fill(bytes, page * PAGE_SIZE, (page + 1) * PAGE_SIZE, (byte) 0);
        }

        CollectingSink sink = walk(bytes);

        assertEquals(5000 - lost, sink.records.size());
        assertTrue(sink.partial.getFirst().contains("damaged"));
    }

    @Test
    void anEndlessViewIsNeverQueriedAndOtherDatabasesStayDocuments() throws Exception {
        byte[] bytes = database(
                PLACES,
                "create view moz_historyvisits as with recursive n(i) as (select 1 union all"
                        + " select i + 1 from n) select i id, 1 place_id, i visit_date from n");

        assertEquals(
                1,
                walk(TestArchives.zip("places.sqlite", bytes))
                        .items(ObservationKind.DOCUMENT)
                        .size());
        CollectingSink forced = CollectingSink.of(READER, bytes);
        assertEquals(List.of(), forced.records);
        assertTrue(forced.partial.getFirst().contains("no readable table"));
    }

    @Test
    void aJoinThatMultipliesTheVisitsEnds() throws Exception {
        byte[] bytes = database(
                "create table moz_places(id, url)",
                VISITS,
                visits(1, 200),
                "insert into moz_places select 1, 'https://a/' || id from moz_historyvisits");

        assertEquals(200, walk(bytes).records.size());
    }

    @Test
    void aLogAddsTheVisitsThatItsDatabaseLacks() throws Exception {
        Path file = Files.createDirectory(folder.resolve("profile")).resolve("places.sqlite");
        Path log = file.resolveSibling("places.sqlite-wal");
        try (Connection browser = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            run(browser, PLACES, VISITS, PAGE, visits(1, 2), "pragma journal_mode = wal", visits(3, 5));
            Object[] files = {
                "p/places.sqlite", Files.readAllBytes(file), "p/places.sqlite-wal", Files.readAllBytes(log)
            };

            CollectingSink zip = walk(TestArchives.zip(files));
            assertEquals(List.of(5, List.of(), List.of()), List.of(zip.records.size(), zip.partial, zip.assumptions));
            var inFolder = new RecordingVisitor();
            new FileWalker(READERS).walk(log, "profile/places.sqlite-wal", inFolder);
            assertEquals(3, inFolder.all().records.size());
            CollectingSink tar = walk(TestArchives.tar(files));
            assertEquals(2, tar.records.size());
            assertTrue(tar.partial.getFirst().contains("cannot be read by itself"));
            assertTrue(walk(Files.readAllBytes(file)).assumptions.getFirst().contains("-wal"));

            run(browser, "update moz_places set title = 'Loaded'");
            var titled = new RecordingVisitor();
            new FileWalker(READERS).walk(log, "profile/places.sqlite-wal", titled);
            assertEquals(5, titled.all().records.size());
        }
    }

    @Test
    void aFullDiskFailsTheFileAndTheCopyIsDeleted() throws IOException {
        Path place = Files.createDirectory(folder.resolve("copy"));
        walk(SampleFiles.of("browser-history")); // Loads the library.
        TemporaryFolders full = () -> new TemporaryFolders.Folder() {
            @Override
            public Path path() {
                return place;
            }

            @Override
            public void requireSpace(long bytes) throws IOException {
                throw new IOException("Free up space.");
            }

            @Override
            public void close() throws IOException {
                Files.delete(place);
            }
        };

        Outcome outcome = new RecordingVisitor()
                .walk(new FileWalker(READERS, ArchiveLimits.DEFAULT, full), SampleFiles.of("browser-history"))
                .outcome("in.bin");

        assertEquals(new Outcome.Failed("Cannot open a temporary copy of this database. Free up space."), outcome);
        assertFalse(Files.exists(place));
    }
}
