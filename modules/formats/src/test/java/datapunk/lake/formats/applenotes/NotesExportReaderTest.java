package datapunk.lake.formats.applenotes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.ExportFiles;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NotesExportReaderTest {
    private static final String ROOT = "iCloud Notes/";
    private static final String TABLE = ROOT + "Notes Details.csv";
    private static final String HEADER = "Title, Created On, Modified On, Pinned, Deleted\n";

    @TempDir
    private Path folder;

    /** Reads an archive with its other files in reach, as an import does. */
    private CollectingSink read(byte[] zip) throws IOException {
        Path file = Files.write(folder.resolve("export.zip"), zip);
        var export = new ExportFiles(() -> Map.of("export.zip", file), () -> {});
        var sink = new CollectingSink();
        readEntries(zip, export, sink);
        return sink;
    }

    private static void readEntries(byte[] zip, ExportFiles export, Sink sink) throws IOException {
        var reader = new NotesExportReader();
        try (var in = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                byte[] bytes = in.readAllBytes();
                if (entry.getName().endsWith(".zip")) {
                    readEntries(bytes, export, sink);
                } else if (reader.certainty(new ContentHead(bytes).named(entry.getName())) > 0) {
                    reader.read(
                            new Content(new ByteArrayInputStream(bytes), entry.getName(), _ -> false).within(export),
                            sink);
                }
            }
        }
    }

    private static List<String> describe(CollectingSink sink) {
        return sink.items().stream()
                .map(item -> item.texts().title() + "|" + item.texts().body() + "|"
                        + (item.span().start().isEmpty()
                                ? ""
                                : Instant.ofEpochMilli(item.span().start().getAsLong())))
                .toList();
    }

    @Test
    void textsGetTheTimesOfTheirRowsAlsoInANestedZip() throws IOException {
        byte[] zip = TestArchives.zip(
                ROOT + "Notes/Travel/Lighthouse tour/Lighthouse tour.txt",
                "Lighthouse tour\nBook the ferry\ufffc",
                ROOT + "Notes/Travel/Lighthouse tour/ticket.pdf",
                "%PDF",
                ROOT + "Recently Deleted/In the bin/In the bin.txt",
                "In the bin",
                ROOT + "Recently Deleted/In the bin/old.pdf",
                "%PDF",
                TABLE,
                SampleFiles.of("apple-notes-export"));

        CollectingSink sink = read(zip);

        assertEquals(
                List.of(
                        "Lighthouse tour|Book the ferry|2024-06-01T10:00:00Z",
                        "In the bin||2024-06-03T09:00:00Z",
                        "Milk, eggs||2024-06-02T08:30:00Z"),
                describe(sink));
        assertEquals(List.of("ticket.pdf"), sink.items().getFirst().texts().media());
        assertTrue(sink.items().getFirst().attributes().contains("\"folder\":\"Travel\""));
        assertEquals(
                Map.of(
                        "notes",
                        2L,
                        "deletedNotes",
                        1L,
                        "deletedAttachments",
                        1L,
                        "rows",
                        3L,
                        "deletedRows",
                        1L,
                        "notesWithoutText",
                        1L),
                sink.elements);
        assertEquals(sink.records, read(TestArchives.zip("Apple/iCloud Notes.zip", zip)).records);
    }

    @Test
    void aTitleMatchesDespiteReplacedCharactersAndUnquotedCommas() throws IOException {
        CollectingSink sink = read(TestArchives.zip(
                TABLE,
                HEADER + "A/B, C,01-02-2024 03:04:05,01-02-2024 03:04:05,No,No\n",
                ROOT + "Notes/A_B, C/A_B, C.txt",
                "A/B, C\nText"));

        assertEquals(List.of("A/B, C|Text|2024-01-02T03:04:05Z"), describe(sink));
    }

    @Test
    void notesWithOneTitleGetNoDateAndThoseOfOneSecondStayApart() throws IOException {
        String times = ",01-02-2024 03:04:05,01-02-2024 03:04:05,No,No\n";
        CollectingSink sink = read(TestArchives.zip(
                TABLE,
                HEADER + "A" + times + "B" + times + "List" + times + "List" + times.replace("2024", "2023"),
                ROOT + "Notes/List/List.txt",
                "List\nMilk",
                ROOT + "Notes/List/List-1.txt",
                "List\nEggs"));

        assertEquals(List.of("List|Milk|", "List|Eggs|"), describe(sink).subList(2, 4));
        assertEquals(4, sink.items().stream().map(ItemRecord::id).distinct().count());
        assertEquals(2, sink.counted("notesWithoutDate"));
    }

    @Test
    void aDeletedRowMarksItsTextAndAWrongTimeIsRejected() throws IOException {
        CollectingSink sink = read(TestArchives.zip(
                TABLE,
                HEADER + "Old,01-02-2024 03:04:05,,No,Yes\nOdd,31-02-2024 03:04:05,01-02-2024 03:04:05,No,No\n",
                ROOT + "Notes/Old/Old.txt",
                "Old"));

        assertTrue(sink.only(ObservationKind.NOTE).attributes().contains("\"trashed\":true"));
        assertEquals(List.of("time-invalid Created On"), sink.reasons());
    }

    @Test
    void aFolderThatOnlyLooksAlikeStaysDocuments() throws IOException {
        CollectingSink sink = read(TestArchives.zip("Notes/Plan/Plan.txt", "Text"));

        assertEquals("Plan.txt", sink.only(ObservationKind.DOCUMENT).texts().title());
    }
}
