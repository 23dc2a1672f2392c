package datapunk.lake.connections.dav;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.model.ItemRecord;
import datapunk.lake.timeline.calendar.Occurrences;
import datapunk.lake.timeline.calendar.Series;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which days of an appointment are left after it has vanished on 10 March at noon. */
class CancellationTest {
    private static final Instant NOW = Instant.parse("2026-03-10T12:00:00Z");

    private static ItemRecord read(String event) throws IOException {
        return PartReader.readItems("BEGIN:VCALENDAR\n" + event + "END:VCALENDAR\n")
                .getFirst();
    }

    private static String describe(ItemRecord item) {
        var values = new JsonObject(item.attributes());
        var zone = ZoneId.of(values.getString("timeZone", "UTC"));
        var series = new Series(
                item.span(),
                zone,
                values.getString("RRULE", ""),
                values.getString("RDATE", ""),
                values.getString("EXDATE", ""));
        return new Occurrences(series)
                        .between(0, Instant.parse("2030-01-01T00:00:00Z").toEpochMilli())
                        .map(span -> Instant.ofEpochMilli(span.start().orElseThrow()))
                        .map(start -> Integer.toString(start.atZone(zone).getDayOfMonth()))
                        .collect(Collectors.joining(" "))
                + (values.containsKey("STATUS") ? " cancelled" : "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        UID:a DTSTART:#10T110000Z DURATION:PT2H                                  | 10
        UID:a DTSTART:#10T130000Z                                                | 10 cancelled
        UID:a DTSTART:#10T130000                                                 | 10
        UID:a DTSTART:#11T100000Z RRULE:FREQ=DAILY;COUNT=2                       | 11 12 cancelled
        UID:a DTSTART:#08T100000Z RRULE:FREQ=WEEKLY;COUNT=2 EXDATE:#08T100000Z   | 15 cancelled
        UID:a DTSTART:#01T100000Z RRULE:FREQ=WEEKLY                              | 1 8
        UID:a DTSTART:#01T100000Z RRULE:COUNT=9;FREQ=WEEKLY                      | 1 8
        UID:a DTSTART:#01T100000Z RRULE:FREQ=WEEKLY;UNTIL=20280101T000000Z       | 1 8
        UID:a DTSTART;TZID=Asia/Tokyo:#08T200000 RRULE:FREQ=DAILY                | 8 9 10
        UID:a DTSTART:#08T200000 RRULE:FREQ=DAILY RDATE:#20T200000               | 8 9 10
        UID:a DTSTART;VALUE=DATE:#01 RRULE:FREQ=WEEKLY RDATE;VALUE=DATE:#20      | 1 8
        UID:a DTSTART:#01T100000Z RRULE:FREQ=DAILY;COUNT=2 RDATE:#20T100000Z     | 1 2
        UID:a DTSTART:#01T100000Z RRULE:FREQ=DAILY;COUNT=2 RRULE:FREQ=WEEKLY     | 1 2 8
        DTSTART:#01T100000Z RRULE:FREQ=WEEKLY                                    | 1 8
        """)
    void onlyWhatIsToComeIsCalledOff(String properties, String days) throws IOException {
        String event = "BEGIN:VEVENT\n" + properties.replace(' ', '\n').replace("#", "202603") + "\nEND:VEVENT\n";
        ItemRecord before = read(event);
        ItemRecord after = read(new Cancellation(before, NOW)
                .findEdit()
                .map(edit -> edit.apply(event))
                .orElse(event));
        assertEquals(days, describe(after));
        assertEquals(before.key(), after.key());
    }
}
