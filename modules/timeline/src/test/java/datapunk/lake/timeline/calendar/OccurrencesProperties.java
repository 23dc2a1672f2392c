package datapunk.lake.timeline.calendar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import biweekly.ICalVersion;
import biweekly.io.ParseContext;
import biweekly.io.scribe.property.RecurrenceRuleScribe;
import biweekly.parameter.ICalParameters;
import datapunk.lake.model.Span;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TimeZone;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Random series, asked for day by day as queries do it, against the full expansion by the biweekly library. */
class OccurrencesProperties {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final List<String> ZONES =
            List.of("UTC", "Europe/Berlin", "Pacific/Kiritimati", "Pacific/Pago_Pago");
    private static final List<String> ENDS = List.of("", ";COUNT=7", ";COUNT=1500", ";UNTIL=20210301T120000Z");
    private static final List<String> RULES = List.of(
            "DAILY",
            "DAILY;BYMONTH=2,11",
            "WEEKLY",
            "WEEKLY;BYDAY=MO,SU",
            "MONTHLY",
            "MONTHLY;BYMONTHDAY=-1,15",
            "MONTHLY;BYDAY=2TU,-1FR",
            "YEARLY",
            "YEARLY;BYMONTH=3,10;BYDAY=-1SU",
            "YEARLY;BYYEARDAY=1,60,-1");

    @Test
    @SuppressWarnings("JavaUtilDate")
    void everyDayHasTheOccurrencesOfTheFullExpansion() {
        var random = new SplittableRandom(1);
        int found = 0;
        for (int i = 0; i < 80; i++) {
            ZoneId zone = ZoneId.of(any(ZONES, random));
            String rule = "FREQ=" + any(RULES, random) + ";INTERVAL=" + random.nextInt(1, 4) + any(ENDS, random);
            long length = any(List.of(0L, DAY / 24, DAY, 9 * DAY), random);
            Instant seed = LocalDate.of(2020, 1, 1)
                    .plusDays(random.nextInt(366))
                    .atTime(any(List.of(0, 9, 23), random), 30)
                    .atZone(zone)
                    .toInstant();
            long end = seed.toEpochMilli() + 800 * DAY;
            var context = new ParseContext();
            context.setVersion(ICalVersion.V2_0);
            var dates = new RecurrenceRuleScribe()
                    .parseText(rule, null, new ICalParameters(), context)
                    .getDateIterator(Date.from(seed), TimeZone.getTimeZone(zone));
            var all = new TreeSet<>(Set.of(seed.toEpochMilli()));
            while (dates.hasNext() && all.last() < end) {
                all.add(dates.next().getTime());
            }
            var occurrences =
                    new Occurrences(new Series(Span.between(all.first(), all.first() + length), zone, rule, "", ""));
            for (long from = all.first() - 3 * DAY + random.nextLong(DAY); from < end - DAY; from += DAY) {
                List<Long> expected = List.copyOf(all.subSet(length == 0 ? from : from - length + 1, from + DAY));
                List<Long> actual = occurrences.mayOverlap(new Window(from, from + DAY))
                        ? occurrences
                                .between(from, from + DAY)
                                .map(span -> span.start().orElseThrow())
                                .toList()
                        : List.of();
                assertEquals(expected, actual, () -> rule + " from " + seed + " in " + zone);
                found += expected.size();
            }
        }
        assertTrue(found > 4000, "only " + found + " occurrences");
    }

    private static <T> T any(List<T> values, SplittableRandom random) {
        return values.get(random.nextInt(values.size()));
    }
}
