package datapunk.lake.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Real history databases and Fitbit files give the counts and times that an independent script found in them. */
class DeviceFixturesGolden {
    @TestFactory
    Stream<DynamicTest> aRealFileGivesWhatIsExpected() throws IOException {
        Path folder = FormatFixtures.folder().map(first -> Path.of(first + "2")).orElse(Path.of("missing"));
        Assumptions.assumeTrue(Files.isDirectory(folder), "no fixtures");
        return FormatFixtures.in(folder).stream()
                .filter(fixture -> List.of("browser-history", "fitbit").contains(fixture.format()))
                .map(fixture ->
                        DynamicTest.dynamicTest(fixture.file().getFileName().toString(), () -> check(fixture)));
    }

    private static void check(FormatFixtures.Fixture fixture) throws IOException {
        var visitor = new RecordingVisitor();
        new FileWalker(FormatReaders.standard())
                .walk(fixture.file(), fixture.file().getFileName().toString(), visitor);
        CollectingSink all = visitor.all();
        List<Instant> starts = Stream.concat(
                        all.items().stream().map(ItemRecord::span),
                        all.measurements().stream().map(MeasurementRecord::span))
                .map(span -> Instant.ofEpochMilli(span.start().orElseThrow()))
                .toList();
        Map<String, Object> expected = fixture.expected();

        assertEquals(expected.get("records"), (long) starts.size());
        assertEquals(List.of(List.of(), List.of()), List.of(all.rejects, all.partial));
        Map.of("", "", "_local", "Z", "_day", "T00:00:00Z").forEach((kind, rest) -> {
            for (String name : List.of("first" + kind, "last" + kind)) {
                assertTrue(
                        !expected.containsKey(name) || starts.contains(Instant.parse(expected.get(name) + rest)), name);
            }
        });
        assertTrue(!expected.containsKey("text")
                || all.items().stream().anyMatch(item -> item.texts().title().contains((String) expected.get("text"))));
    }
}
