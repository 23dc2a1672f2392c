package datapunk.lake.formats.activity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.model.Span;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AmbiguousZonesTest {
    private static CollectingSink read(String time, ReadOptions options) {
        String page =
                "<html><body><div class=\"outer-cell mdl-cell\"><div class=\"content-cell mdl-cell mdl-cell--6-col"
                        + " mdl-typography--body-1\">Searched for rye<br>" + time + "</div></div></body></html>";
        return CollectingSink.of(new MyActivityHtmlReader(), page.getBytes(StandardCharsets.UTF_8), options);
    }

    private static CollectingSink assertTime(String utc, String written, ReadOptions options) {
        CollectingSink sink = read(written, options);
        assertEquals(
                Span.at(Instant.parse(utc + ":05Z").toEpochMilli()),
                sink.items().getFirst().span(),
                written);
        return sink;
    }

    @Test
    void theSeasonOfAnEntrySaysNothing() {
        CollectingSink british = assertTime("2021-01-12T18:30", "Jan 12, 2021, 7:30:05 PM BST", ReadOptions.NONE);
        assertTrue(british.assumptions.getFirst().contains("Europe/London"));
        assertTrue(british.items().getFirst().attributes().contains("\"timeAlternatives\":[\"2021-01-12T13:30:05Z\"]"));
        assertTime("2021-07-12T16:30", "Jul 12, 2021, 10:30:05 AM CST", ReadOptions.NONE);
        assertTime("2021-07-12T18:30", "Jul 12, 2021, 10:30:05 AM PST", ReadOptions.NONE);
    }

    @Test
    void theScriptOfThePageDecides() {
        assertTime("2021-01-12T02:30", "2021年1月12日 上午10:30:05 CST", ReadOptions.NONE);
    }

    @Test
    void theZoneOptionChoosesAMeaningAndNeverOverridesAClearName() {
        ReadOptions dublin = ReadOptions.NONE.withZone(ZoneId.of("Europe/Dublin"));
        assertEquals(List.of(), assertTime("2021-01-12T09:30", "12 Jan 2021, 10:30:05 IST", dublin).assumptions);
        assertTime("2021-01-12T08:30", "12 Jan 2021, 10:30:05 CEST", dublin);
        assertTime("2021-07-12T09:30", "12 Jul 2021, 10:30:05", dublin);
    }

    @Test
    void anUnknownNameIsWallClockTime() {
        CollectingSink sink = assertTime("2021-01-12T10:30", "12 Jan 2021, 10:30:05 XYZ", ReadOptions.NONE);
        assertTrue(sink.items().getFirst().attributes().contains("\"utcAssumed\":true"));
        assertEquals(1, sink.assumptions.size());
    }
}
