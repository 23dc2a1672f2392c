package datapunk.lake.formats.applenotes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.model.ItemRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AppleNotesReaderTest {
    private static final String NAME = "NoteStore.sqlite";
    private static final String IN_BACKUP = "4f/4f98687d8ab0d6d1a371110e6b7300f6e465bef2";
    private static final String UPDATE = "update ZICCLOUDSYNCINGOBJECT set ";
    private static final byte[] SAMPLE = SampleFiles.of("apple-notes");

    @TempDir
    private Path folder;

    private static CollectingSink read(byte[] database) {
        return CollectingSink.of(new AppleNotesReader(), database);
    }

    private static List<String> listTitles(CollectingSink sink) {
        return sink.items().stream().map(item -> item.texts().title()).toList();
    }

    /** Returns the sample and its log after some statements. */
    private List<byte[]> change(String journal, String... statements) throws IOException, SQLException {
        Path file = Files.write(folder.resolve(NAME), SAMPLE);
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            statement.execute("pragma journal_mode = " + journal);
            for (String sql : statements) {
                statement.execute(sql);
            }
            Path log = folder.resolve(NAME + "-wal");
            return List.of(Files.readAllBytes(file), Files.exists(log) ? Files.readAllBytes(log) : new byte[0]);
        }
    }

    private CollectingSink readChanged(String... statements) throws IOException, SQLException {
        return read(change("delete", statements).getFirst());
    }

    @Test
    void aNoteHasItsChecklistTableTagsLinksAndAttachments() {
        ItemRecord note = read(SAMPLE).items().getFirst();

        assertEquals("Lighthouse tour", note.texts().title());
        assertEquals("""
                Book the ferry 🌊 #coast
                [x] Boots
                [ ] Map
                [ ] Tent
                Day | Distance
                Monday | 40 km
                Tides https://example.org/tides""", note.texts().body());
        assertEquals(
                TimestampParser.millis("2024-06-01T10:00:00.500Z"), note.span().start());
        assertEquals(
                List.of("https://example.org/ferry", "https://example.org/tides"),
                note.texts().links());
        assertEquals(
                List.of("Accounts/LocalAccount/Media/M1/1_A/ticket.pdf"),
                note.texts().media());
        assertEquals(
                "{'folder':'Travel/2024','modified':'2024-06-01T11:00:00Z','pinned':true,'labels':[{'name':'coast'}],"
                        + "'attachments':[{'name':'ticket.pdf','folder':'1_A','type':'com.adobe.pdf','bytes':1234}]}",
                note.attributes().replace('"', '\''));
    }

    @Test
    void lockedNotesKeepOnlyTheirTitleAndDeletedOnesAreMarked() {
        CollectingSink sink = read(SAMPLE);

        assertEquals(List.of("Lighthouse tour", "Safe", "In the bin", "Gone"), listTitles(sink));
        assertEquals("", sink.items().get(1).texts().body());
        assertEquals(
                List.of(false, false, true, true),
                sink.items().stream()
                        .map(note -> note.attributes().contains("\"trashed\":true"))
                        .toList());
        assertEquals(
                List.of(4L, 2L, 1L),
                Stream.of("notes", "deletedNotes", "lockedNotes")
                        .map(sink::counted)
                        .toList());
    }

    @Test
    void theNumberOfAColumnDoesNotMatter() throws Exception {
        assertEquals(
                read(SAMPLE).records,
                readChanged(UPDATE + "ZCREATIONDATE1 = ZCREATIONDATE3, ZCREATIONDATE3 = null").records);
    }

    @Test
    void aDamagedTextOrTableLeavesItsSummaryAndIsReported() throws Exception {
        CollectingSink text = readChanged("update ZICNOTEDATA set ZDATA = substr(ZDATA, 1, 60)");
        CollectingSink table = readChanged(UPDATE + "ZMERGEABLEDATA1 = x'00'");

        assertEquals("Book the ferry", text.items().getFirst().texts().body());
        assertTrue(text.partial.getFirst().contains("damaged"));
        assertTrue(table.items().getFirst().texts().body().contains("Tent\nDay Distance\n"));
        assertEquals(1, table.counted("unreadableTables"));
    }

    @Test
    void aTextBeyondItsLimitLeavesItsSummaryAndIsNoDamage() throws Exception {
        String packed = HexFormat.of().formatHex(TestArchives.gzip(new byte[ProtoMessage.MAX_BYTES + 1]));

        CollectingSink sink = readChanged("update ZICNOTEDATA set ZDATA = x'" + packed + "'");

        assertEquals("Book the ferry", sink.items().getFirst().texts().body());
        assertEquals(List.of(), sink.partial);
        assertTrue(sink.assumptions.getFirst().endsWith("The limit is 16 MiB for the formatted text of a note."));
    }

    @Test
    void aCutDatabaseSaysSo() {
        CollectingSink sink = read(Arrays.copyOf(SAMPLE, SAMPLE.length - 100));

        assertTrue(sink.partial.getFirst().contains("truncated"), sink.partial::toString);
    }

    @Test
    void aLogAddsItsChangesAndWhatItLocksIsNotRead() throws Exception {
        List<byte[]> files = change(
                "wal",
                UPDATE + "ZISPASSWORDPROTECTED = 1 where ZIDENTIFIER = 'N1'",
                UPDATE + "ZFOLDER = 2 where ZIDENTIFIER = 'N3'");

        RecordingVisitor both = RecordingVisitor.of(TestArchives.zip(NAME, files.get(0), NAME + "-wal", files.get(1)));

        assertEquals(
                List.of("Lighthouse tour", "In the bin"),
                listTitles(
                        Objects.requireNonNull(both.sinks.get(both.item("-wal").path()))));
        assertEquals(List.of(), both.all().partial);
        assertFalse(both.all().records.toString().contains("ferry"));
        assertTrue(read(files.getFirst()).assumptions.toString().contains("-wal file"));
        RecordingVisitor alone = RecordingVisitor.of(TestArchives.zip(NAME + "-wal", files.get(1)));
        assertTrue(alone.outcome("-wal").toString().contains("without its database"));
    }

    @Test
    void aBackupIsReadUnlessItIsEncrypted() {
        byte[] encrypted = new byte[4096];
        new Random(1).nextBytes(encrypted);

        assertEquals(
                read(SAMPLE).records,
                RecordingVisitor.of(TestArchives.zip(IN_BACKUP, SAMPLE)).all().records);
        assertTrue(RecordingVisitor.of(TestArchives.zip(IN_BACKUP, encrypted))
                .outcome(IN_BACKUP)
                .toString()
                .contains("backup is encrypted"));
    }
}
