package datapunk.lake.timeline.calendar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import datapunk.lake.model.Span;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class OccurrencesTest {
    private static final Duration GUARD = Duration.ofMinutes(10L * Integer.getInteger("lake.timeoutFactor", 1));
    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    private static final ZoneId VIENNA = ZoneId.of("Europe/Vienna");

    private static long millis(String time) {
        return Instant.parse(time).toEpochMilli();
    }

    private static Series series(String start, ZoneId zone, String rules) {
        return new Series(Span.at(millis(start)), zone, rules, "", "");
    }

    /** As queries do it: the quick test first. */
    private static Stream<Span> between(Series series, long from, long to) {
        var occurrences = new Occurrences(series);
        return occurrences.mayOverlap(new Window(from, to)) ? occurrences.between(from, to) : Stream.empty();
    }

    private static List<String> starts(Series series, String from, String to) {
        return between(series, millis(from), millis(to))
                .map(span -> Instant.ofEpochMilli(span.start().getAsLong()).toString())
                .toList();
    }

    @Test
    void theTimeOfDayStaysTheSameWhenTheClocksChange() {
        Series choir = series("2024-03-22T18:00:00Z", VIENNA, "FREQ=WEEKLY;BYDAY=FR");
        assertEquals(
                List.of("2024-03-29T18:00:00Z", "2024-04-05T17:00:00Z"),
                starts(choir, "2024-03-23T00:00:00Z", "2024-04-07T00:00:00Z"));
    }

    @Test
    void aTimeThatIsSkippedIsLaterAndOneThatThereIsTwiceIsTheFirst() {
        Series night = series("2024-03-30T01:30:00Z", VIENNA, "FREQ=DAILY");
        assertEquals(
                List.of("2024-03-30T01:30:00Z", "2024-03-31T01:30:00Z", "2024-04-01T00:30:00Z"),
                starts(night, "2024-03-30T00:00:00Z", "2024-04-01T12:00:00Z"));
        assertEquals(List.of("2024-10-27T00:30:00Z"), starts(night, "2024-10-27T00:00:00Z", "2024-10-28T00:00:00Z"));
    }

    @Test
    void aRuleMayNameSeveralWeekdaysOrTheLastOneOfAMonth() {
        assertEquals(
                List.of("2024-01-01T08:00:00Z", "2024-01-04T08:00:00Z", "2024-01-15T08:00:00Z"),
                starts(
                        series("2024-01-01T08:00:00Z", ZoneOffset.UTC, "FREQ=WEEKLY;INTERVAL=2;BYDAY=MO,TH"),
                        "2024-01-01T00:00:00Z",
                        "2024-01-17T00:00:00Z"));
        assertEquals(
                List.of("2024-01-26T08:00:00Z", "2024-02-23T08:00:00Z"),
                starts(
                        series("2024-01-26T08:00:00Z", ZoneOffset.UTC, "FREQ=MONTHLY;BYDAY=-1FR"),
                        "2024-01-01T00:00:00Z",
                        "2024-03-01T00:00:00Z"));
    }

    @Test
    void rulesGiveWhatTheStandardSays() {
        String[][] cases = {
            // rule, first occurrence, what it gives in the beginning
            {
                "FREQ=YEARLY;INTERVAL=4;BYMONTH=11;BYDAY=TU;BYMONTHDAY=2,3,4,5,6,7,8",
                "1996-11-05",
                "2000-11-07 2004-11-02"
            },
            {"FREQ=MONTHLY;BYDAY=TU,WE,TH;BYSETPOS=3", "1997-09-04", "1997-10-07 1997-11-06"},
            {"FREQ=MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=-2", "1997-09-29", "1997-10-30 1997-11-27"},
            {"FREQ=YEARLY;BYWEEKNO=20;BYDAY=MO", "1997-05-12", "1998-05-11 1999-05-17"},
            {"FREQ=YEARLY;BYDAY=20MO", "1997-05-19", "1998-05-18 1999-05-17"},
            {"FREQ=YEARLY;INTERVAL=3;BYYEARDAY=1,100,200", "1997-01-01", "1997-04-10 1997-07-19 2000-01-01"},
            {"FREQ=MONTHLY;BYMONTHDAY=-3", "1997-09-28", "1997-10-29 1997-11-28"},
            {"FREQ=MONTHLY;BYDAY=FR;BYMONTHDAY=13", "1998-02-13", "1998-03-13 1998-11-13"},
            {"FREQ=MONTHLY", "2024-01-31", "2024-03-31 2024-05-31"},
            {"FREQ=WEEKLY;INTERVAL=2;BYDAY=TU,SU;WKST=MO", "1997-08-05", "1997-08-10 1997-08-19 1997-08-24"},
            {"FREQ=WEEKLY;INTERVAL=2;BYDAY=TU,SU;WKST=SU", "1997-08-05", "1997-08-17 1997-08-19 1997-08-31"},
            {"FREQ=DAILY;INTERVAL=2;BYDAY=MO,TU,WE,TH,FR", "2024-01-01", "2024-01-03 2024-01-05 2024-01-09"},
        };
        for (String[] c : cases) {
            String first = c[1] + "T00:00:00Z";
            List<String> expected = List.of(c[2].split(" "));
            assertEquals(
                    expected,
                    between(series(first, ZoneOffset.UTC, c[0]), millis(first) + 1, millis("2030-01-01T00:00:00Z"))
                            .limit(expected.size())
                            .map(span -> Instant.ofEpochMilli(span.start().getAsLong())
                                    .toString()
                                    .substring(0, 10))
                            .toList(),
                    c[0]);
        }
    }

    @Test
    void aRuleOfLongAgoStillHolds() {
        for (String rule : List.of("FREQ=YEARLY", "FREQ=DAILY", "FREQ=YEARLY;COUNT=200", "FREQ=DAILY;COUNT=100000")) {
            assertEquals(
                    "2024-01-01T00:00:00Z",
                    starts(
                                    series("1850-01-01T00:00:00Z", ZoneOffset.UTC, rule),
                                    "2024-01-01T00:00:00Z",
                                    "2024-02-01T00:00:00Z")
                            .getFirst(),
                    rule);
        }
    }

    @Test
    void aCountIsCountedFromTheFirstOccurrence() {
        Series course = series("2024-01-01T08:00:00Z", ZoneOffset.UTC, "FREQ=DAILY;COUNT=5");
        assertEquals(
                List.of("2024-01-04T08:00:00Z", "2024-01-05T08:00:00Z"),
                starts(course, "2024-01-04T00:00:00Z", "2030-01-01T00:00:00Z"));
    }

    @Test
    void theLastDayAndTheLastInstantOfARuleBelongToIt() {
        String from = "2024-06-01T00:00:00Z";
        String to = "2025-01-01T00:00:00Z";
        String start = "2024-06-01T17:00:00Z";
        for (String until : List.of("20240603", "20240603T170000Z", "20240603T190000")) {
            assertEquals(
                    3,
                    starts(series(start, VIENNA, "FREQ=DAILY;UNTIL=" + until), from, to)
                            .size(),
                    until);
        }
        assertEquals(
                2,
                starts(series(start, VIENNA, "FREQ=DAILY;UNTIL=20240603T165959Z"), from, to)
                        .size());
    }

    @Test
    void aBirthdayOnTheLastOfFebruaryIsThereInLeapYearsOnly() {
        Series birthday = new Series(
                Span.between(millis("1988-02-29T00:00:00Z"), millis("1988-03-01T00:00:00Z")),
                ZoneOffset.UTC,
                "FREQ=YEARLY",
                "",
                "");
        assertEquals(
                List.of("2020-02-29T00:00:00Z", "2024-02-29T00:00:00Z"),
                starts(birthday, "2019-01-01T00:00:00Z", "2026-01-01T00:00:00Z"));
    }

    @Test
    void exceptionsAndReplacedOccurrencesAreLeftOutAndStatedOnesAdded() {
        Series choir = new Series(
                Span.at(millis("2024-01-05T18:00:00Z")),
                VIENNA,
                "FREQ=WEEKLY;COUNT=4",
                "20240116T180000Z,20240117",
                "20240112T180000Z,20240119,20990101T000000Z,nonsense");
        assertEquals(
                List.of("2024-01-05T18:00:00Z", "2024-01-16T18:00:00Z", "2024-01-17T18:00:00Z", "2024-01-26T18:00:00Z"),
                starts(choir, "2024-01-01T00:00:00Z", "2025-01-01T00:00:00Z"));
    }

    @Test
    void anOccurrenceThatHasBegunButNotEndedIsThere() {
        var night = new Span(
                OptionalLong.of(millis("2024-01-01T22:00:00Z")), OptionalLong.of(millis("2024-01-02T06:00:00Z")));
        var shifts = new Series(night, ZoneOffset.UTC, "FREQ=DAILY", "", "");
        assertEquals(
                List.of(Span.between(millis("2024-05-01T22:00:00Z"), millis("2024-05-02T06:00:00Z"))),
                between(shifts, millis("2024-05-02T05:59:00Z"), millis("2024-05-02T22:00:00Z"))
                        .toList());
        assertEquals(List.of(), starts(shifts, "2024-05-02T06:00:00Z", "2024-05-02T22:00:00Z"));
    }

    @Test
    void anAppointmentWithoutARuleTakesPlaceOnce() {
        Series once = series("2024-01-05T18:00:00Z", VIENNA, "");
        assertEquals(
                1, starts(once, "2024-01-01T00:00:00Z", "2025-01-01T00:00:00Z").size());
        assertEquals(
                0, starts(once, "2024-01-06T00:00:00Z", "2025-01-01T00:00:00Z").size());
    }

    @Test
    void oldPhonesWriteRulesInAnotherWay() {
        assertEquals(
                List.of("2024-01-01T08:00:00Z", "2024-01-03T08:00:00Z"),
                starts(
                        series("2024-01-01T08:00:00Z", ZoneOffset.UTC, "D2 #2"),
                        "2024-01-01T00:00:00Z",
                        "2025-01-01T00:00:00Z"));
    }

    /** Each step through a rule creates a date, so this counts the work for ten occurrences in one month. */
    private static long countAllocatedBytes(Series series) {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        var _ = between(series, millis("2024-01-01T00:00:00Z"), millis("2024-02-01T00:00:00Z"))
                .limit(10)
                .toList();
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void noRuleTakesLongHoweverOldOrAbsurdItIs() {
        for (String rule : List.of(
                "FREQ=DAILY",
                "FREQ=SECONDLY",
                "FREQ=SECONDLY;COUNT=2000000000",
                "FREQ=SECONDLY;BYHOUR=9;COUNT=2000000000",
                "FREQ=SECONDLY;INTERVAL=2;BYSECOND=1",
                "FREQ=MINUTELY;BYMONTH=2;BYMONTHDAY=30",
                "FREQ=HOURLY;INTERVAL=8",
                "FREQ=YEARLY;BYMONTH=2;BYMONTHDAY=30",
                "FREQ=DAILY;INTERVAL=2000000000",
                "FREQ=YEARLY;INTERVAL=9999;BYMONTH=13",
                "FREQ=YEARLY;BYWEEKNO=99;BYDAY=99MO",
                "FREQ=YEARLY;BYSETPOS=400;BYDAY=MO",
                "FREQ=;BYDAY=;INTERVAL=x",
                "FREQ=DAILY;BYHOUR=" + "1,".repeat(500),
                "rubbish")) {
            Series old = series("1900-01-01T00:00:00Z", VIENNA, rule);
            long allocated = assertTimeoutPreemptively(GUARD, () -> countAllocatedBytes(old), rule);
            assertTrue(allocated < 128L << 20, rule + " allocated " + allocated);
        }
        assertEquals(
                List.of("2024-01-01T00:00:00Z", "2024-01-01T00:00:01Z"),
                starts(
                        series("1900-01-01T00:00:00Z", ZoneOffset.UTC, "FREQ=SECONDLY"),
                        "2024-01-01T00:00:00Z",
                        "2024-01-01T00:00:02Z"));
    }
}
