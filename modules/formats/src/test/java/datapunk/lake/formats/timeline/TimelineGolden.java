package datapunk.lake.formats.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatFixtures;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Compares the counts of real files of the four timeline formats with those of an independent reader. */
class TimelineGolden {
    private static final Map<String, FormatReader> READERS = Stream.of(
                    new SemanticReader(),
                    new AndroidTimelineReader(),
                    new IosTimelineReader(),
                    new TimelineEditsReader())
            .collect(Collectors.toMap(FormatReader::format, Function.identity()));
    private static final Set<String> TIMES = Set.of("first", "last");

    private static Path fixtures() {
        assumeTrue(FormatFixtures.folder().isPresent(), "no fixtures: set LAKE_FIXTURES");
        return FormatFixtures.folder().orElseThrow();
    }

    @TestFactory
    List<DynamicTest> everyFixtureGivesItsCounts() throws IOException {
        Path list = fixtures().resolve("fixtures.json");
        var tests = new ArrayList<DynamicTest>();
        try (InputStream in = Files.newInputStream(list)) {
            var entries = new JsonElementReader(in, Set.of(""), Set.of());
            for (Optional<JsonElement> e = entries.next(); e.isPresent(); e = entries.next()) {
                JsonTree entry = e.get().tree();
                FormatReader reader = READERS.get(entry.get("format").text().orElse(""));
                if (reader != null) {
                    String file = entry.get("file").text().orElseThrow();
                    tests.add(DynamicTest.dynamicTest(file, () -> check(reader, file, entry.get("expected"))));
                }
            }
        }
        assertTrue(tests.size() >= 16, "fixtures.json lists " + tests.size());
        return tests;
    }

    private static void check(FormatReader reader, String file, JsonTree expected) throws IOException {
        byte[] bytes = Files.readAllBytes(fixtures().resolve(file));
        var head = new ContentHead(Arrays.copyOf(bytes, Math.min(bytes.length, ContentHead.LENGTH)));
        READERS.values().forEach(r -> assertEquals(r == reader, r.certainty(head) > 0, r.format()));
        assertEquals(
                reader.format(),
                FormatReaders.standard().find(head).orElseThrow().format());
        CollectingSink sink = CollectingSink.of(reader, bytes);
        for (String name : expected.names()) {
            if (!TIMES.contains(name)) {
                long count = expected.get(name).wholeNumber().orElseThrow();
                assertEquals(count, sink.elements.getOrDefault(name, 0L), name);
            }
        }
        assertEquals(List.of(), sink.partial);
        assertEquals(List.of(), sink.reasons());
        assertEquals(
                sink.elements.getOrDefault("distinct_path_points", 0L),
                sink.positions().stream()
                        .filter(p -> p.feed().name().matches("google\\.timeline\\..*path"))
                        .map(p -> p.time() + " " + p.lonE9() + " " + p.latE9())
                        .distinct()
                        .count());
        if (reader instanceof SemanticReader) {
            assertEquals(expected.get("first").text().map(Instant::parse), extreme(sink, false));
            assertEquals(expected.get("last").text().map(Instant::parse), extreme(sink, true));
        }
    }

    /** The earliest start or the latest end of moves and stays. */
    private static Optional<Instant> extreme(CollectingSink sink, boolean last) {
        var instants = Stream.concat(
                        sink.items(ObservationKind.MOVE).stream(), sink.items(ObservationKind.STAY).stream())
                .map(ItemRecord::span)
                .map(s -> Instant.ofEpochMilli(last ? end(s) : s.start().orElseThrow()))
                .sorted()
                .toList();
        return Optional.of(last ? instants.getLast() : instants.getFirst());
    }

    private static long end(Span span) {
        return span.end().orElse(span.start().orElseThrow());
    }
}
