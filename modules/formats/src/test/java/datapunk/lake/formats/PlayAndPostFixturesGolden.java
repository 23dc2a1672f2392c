package datapunk.lake.formats;

import static datapunk.lake.formats.chat.ChatFiles.identities;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Public samples give the counts, times and texts that an independent script found in them. */
class PlayAndPostFixturesGolden {
    private static final Set<String> FORMATS =
            Set.of("spotify", "listenbrainz", "lastfm", "netflix", "twitter", "instagram-posts");

    @TestFactory
    Stream<DynamicTest> aSampleGivesWhatIsExpected() throws IOException {
        return FormatFixtures.checkSecond(FORMATS, PlayAndPostFixturesGolden::check);
    }

    private static void check(FormatFixtures.Fixture fixture) {
        CollectingSink all = RecordingVisitor.of(fixture.file()).all();
        var sink = new CollectingSink();
        all.items(ObservationKind.WATCH).forEach(sink::record);
        all.items(ObservationKind.POST).forEach(sink::record);
        Map<String, Object> expected = fixture.expected();

        assertEquals(expected.get("records"), (long) sink.items().size());
        assertEquals(expected.getOrDefault("distinct_records", expected.get("records")), (long)
                identities(sink).size());
        assertEquals(List.of(), all.rejects);
        assertEquals(List.of(), all.partial);
        LongSummaryStatistics starts = sink.items().stream()
                .flatMapToLong(item -> item.span().start().stream())
                .summaryStatistics();
        Map.of("first", starts.getMin(), "last", starts.getMax()).forEach((name, found) -> {
            Object time = expected.getOrDefault(name, expected.get(name + "_day"));
            if (time != null) {
                assertEquals(TimestampParser.millis(time.toString()), OptionalLong.of(found), name);
            }
        });
        assertTrue(sink.items().stream()
                .map(ItemRecord::texts)
                .anyMatch(texts -> List.of(texts.title(), texts.body()).contains(expected.get("text"))));
    }
}
