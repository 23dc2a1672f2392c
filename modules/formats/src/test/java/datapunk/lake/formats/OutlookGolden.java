package datapunk.lake.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.ItemRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Public files of Outlook give the values of libpff and extract-msg. */
final class OutlookGolden {
    @TestFactory
    Stream<DynamicTest> aSampleGivesWhatIsExpected() throws IOException {
        Optional<Path> folder = FormatFixtures.folder()
                .map(first -> first.resolveSibling(first.getFileName() + "3"))
                .filter(Files::isDirectory);
        Assumptions.assumeTrue(folder.isPresent(), "no fixtures");
        return FormatFixtures.in(folder.get()).stream()
                .filter(fixture -> fixture.format().equals("outlook"))
                .map(fixture ->
                        DynamicTest.dynamicTest(fixture.file().getFileName().toString(), () -> check(fixture)));
    }

    private static void check(FormatFixtures.Fixture fixture) {
        CollectingSink sink = RecordingVisitor.of(fixture.file()).all();
        Map<String, Object> expected = fixture.expected();
        List<ItemRecord> items = sink.items().stream()
                .filter(item -> item.kind().code().equals(expected.get("kind")))
                .toList();

        assertEquals((long) expected.get("records") + (long) expected.getOrDefault("optional", 0L), items.size());
        assertEquals(List.of(), sink.rejects);
        assertEquals(List.of(), sink.partial);
        assertTrue(items.toString().replaceAll("\\s+", " ").contains(String.valueOf(expected.get("text"))));
        if (expected.get("first") instanceof String first) {
            assertEquals(
                    first,
                    Instant.ofEpochMilli(items.getFirst().span().start().orElseThrow())
                            .toString());
        }
        if (expected.get("classes") instanceof Map<?, ?> classes) {
            assertEquals(
                    Map.of(
                            "IPM.Appointment",
                            sink.counted("appointments"),
                            "IPM.Contact",
                            sink.counted("contacts"),
                            "IPM.DistList",
                            sink.counted("other_items")),
                    classes);
        }
    }
}
