package datapunk.lake.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Public files of Apple Notes and Evernote give the values of independent readers. */
final class NotesGolden {
    private static final Set<String> FORMATS = Set.of("apple-notes", "evernote");

    @TestFactory
    Stream<DynamicTest> aSampleGivesWhatIsExpected() throws IOException {
        return FormatFixtures.checkThird(FORMATS, NotesGolden::check);
    }

    private static void check(FormatFixtures.Fixture fixture) {
        CollectingSink sink = RecordingVisitor.of(fixture.file()).all();
        List<ItemRecord> notes = sink.items(ObservationKind.NOTE).stream()
                .filter(note -> !note.attributes().contains("\"trashed\":true"))
                .toList();
        Map<String, Object> expected = fixture.expected();

        assertEquals(expected.get("records"), (long) notes.size());
        assertEquals(expected.getOrDefault("deleted", 0L), sink.counted("deletedNotes"));
        assertEquals(expected.getOrDefault("locked", 0L), sink.counted("lockedNotes"));
        assertEquals(notes.size() + sink.counted("deletedNotes"), sink.counted("notes"));
        assertEquals(List.of(), sink.rejects);
        assertEquals(List.of(), sink.partial);
        long first = notes.stream()
                .flatMapToLong(note -> note.span().start().stream())
                .min()
                .orElseThrow();
        assertEquals(expected.get("first"), Instant.ofEpochSecond(first / 1000).toString());
        String all = sink.records.stream()
                .filter(record -> !record.toString().contains("\"trashed\":true"))
                .toList()
                .toString();
        assertTrue(all.contains(String.valueOf(expected.get("text"))));
        for (Object absent : (List<?>) Objects.requireNonNull(expected.get("absent"))) {
            assertFalse(all.contains(absent.toString()), absent::toString);
        }
    }
}
