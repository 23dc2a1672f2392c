package datapunk.lake.formats.csvtrack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Time zones and the order of dates in tables. */
final class TableTimesTest {
    private static final Map<String, String> PLACES = Map.of(
            "Munich", "48.1371;11.5751",
            "New York", "40.7121;-74.0061",
            "Dublin", "53.35;-6.26",
            "Delhi", "28.61;77.21",
            "Beijing", "39.9;116.4");

    /** Reads a table whose rows all have the position of a place. An ampersand separates the rows. */
    private static CollectingSink read(String names, String rows, String place, Map<String, String> options) {
        String table = Arrays.stream(rows.split("&", -1))
                .map(row -> row.strip() + ";" + PLACES.get(place) + "\n")
                .collect(Collectors.joining("", names + ";lat;lon\n", ""));
        return CollectingSink.of(new CsvTrackReader(), table.getBytes(UTF_8), ReadOptions.parse(options));
    }

    private static List<String> times(CollectingSink sink) {
        return sink.positions().stream()
                .map(fix -> Instant.ofEpochMilli(fix.time()).toString())
                .toList();
    }

    private static void assertRead(CollectingSink sink, String first, String assumption) {
        assertEquals(List.of(), sink.rejects);
        assertEquals(first + ":00Z", times(sink).getFirst());
        String message = String.join(" ", sink.assumptions);
        assertTrue(assumption.equals("-") ? message.isEmpty() : message.contains(assumption), message);
    }

    @ParameterizedTest
    @CsvSource({"latitud;longitud, -3700000000, west", "Breite;Länge, 3700000000, east", "lat;lon, 3700000000, east"})
    void theLetterOFollowsTheLanguageOfTheColumnAndIsReported(String names, long longitude, String side) {
        byte[] table = (names + ";time\n40.4 N;3.7 O;2021-04-03T10:00:00Z\n").getBytes(UTF_8);
        CollectingSink sink = CollectingSink.of(new CsvTrackReader(), table, ReadOptions.NONE);
        assertEquals(longitude, sink.positions().getFirst().lonE9());
        assertTrue(String.join(" ", sink.assumptions).contains("means " + side), sink.assumptions::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        time                | 2021-07-03 23:30:00                        | Munich   | 2021-07-03T23:30 | assumed UTC
        time UTC            | 2021-07-03 23:30:00                        | Munich   | 2021-07-03T23:30 | -
        Local Time          | 2021-07-03 23:30:00                        | Munich   | 2021-07-03T21:30 | zone at each point
        Zeit (lokal)        | 2021-01-03 23:30:00                        | Munich   | 2021-01-03T22:30 | zone at each point
        timestamp_local     | 2021-07-03 23:30:00                        | New York | 2021-07-04T03:30 | zone at each point
        Local Date;Time     | 2021-07-03;23:30                           | Delhi    | 2021-07-03T18:00 | zone at each point
        Local Time          | 2021-07-03T23:30:00+01:00                  | Munich   | 2021-07-03T22:30 | -
        Local Time;Time (UTC) | 2021-07-03 01:00;2021-07-03 23:30        | Munich   | 2021-07-03T23:30 | -
        Time (CEST)         | 2021-07-03 23:30                           | New York | 2021-07-03T21:30 | -
        Time (UTC+05:30)    | 2021-07-03 23:30                           | Munich   | 2021-07-03T18:00 | -
        Time [Asia/Tokyo]   | 2021-07-03 23:30                           | Munich   | 2021-07-03T14:30 | -
        time                | 2021-07-03 23:30:00 CEST                   | New York | 2021-07-03T21:30 | -
        time                | 03.07.2021 23:30 Uhr MESZ & 13.07.2021 1:00 MESZ | New York | 2021-07-03T21:30 | -
        time                | Jul 3, 2021 11:30 p.m. PDT                 | Munich   | 2021-07-04T06:30 | -
        time                | Sat Jul 3 23:30:00 EDT 2021                | Munich   | 2021-07-04T03:30 | -
        time                | Sat Jul 03 23:30:00 +0200 2021             | Munich   | 2021-07-03T21:30 | -
        time                | Sat Jul 03 2021 23:30:00 GMT+0200 (Central European Summer Time) | Munich | 2021-07-03T21:30 | -
        time                | 2021-07-03 23:30:00 America/New_York       | Munich   | 2021-07-04T03:30 | -
        time                | 2021-07-03T23:30+02:00[Europe/Berlin]      | Munich   | 2021-07-03T21:30 | -
        time                | 2021-07-03 23:30:00 Pacific Daylight Time  | Munich   | 2021-07-04T06:30 | -
        time                | 2021-07-03 23:30:00 IST                    | Dublin   | 2021-07-03T22:30 | "IST" is ambiguous
        time                | 2021-07-03 23:30:00 IST                    | Delhi    | 2021-07-03T18:00 | "IST" is ambiguous
        time                | 2021-07-03 23:30:00 CST                    | Beijing  | 2021-07-03T15:30 | "CST" is ambiguous
        time                | 2021-07-03 23:30:00 XYZT                   | Munich   | 2021-07-03T21:30 | "XYZT" is unknown
        time;timezone       | 2021-07-03 23:30:00;Europe/Berlin          | New York | 2021-07-03T21:30 | -
        time;Zeitzone       | 2021-07-03 23:30:00;-0430                  | Munich   | 2021-07-04T04:00 | -
        time;UTC offset     | 2021-07-03 23:30:00;5.5                    | Munich   | 2021-07-03T18:00 | -
        time;utc_offset     | 2021-07-03 23:30:00;7200                   | New York | 2021-07-03T21:30 | -
        time;timezoneOffset | 2021-07-03 23:30:00;-120                   | Munich   | 2021-07-03T21:30 | ambiguous
        time;tz             | 2021-07-03 23:30:00;Mars/Olympus           | Munich   | 2021-07-03T21:30 | "Mars/Olympus" is unknown
        time;timezone       | 2021-07-03T23:30:00Z;Europe/Berlin         | Munich   | 2021-07-03T23:30 | -
        time UTC;timezone   | 2021-07-03 23:30:00;Europe/Berlin          | Munich   | 2021-07-03T23:30 | -
        time;zone           | 2021-07-03 23:30:00;3                      | Munich   | 2021-07-03T23:30 | assumed UTC
        Local Time          | 2021-07-04 & 2021-07-04 00:01              | Munich   | 2021-07-03T22:00 | zone at each point
        time UTC            | 44289.5                                    | Munich   | 2021-04-03T12:00 | spreadsheet
        time UTC            | 44289 & 44289,25                           | Munich   | 2021-04-03T00:00 | spreadsheet
        Local Time          | 44289.41667                                | Munich   | 2021-04-03T08:00 | spreadsheet
        date;time UTC       | 44289;0.625                                | Munich   | 2021-04-03T15:00 | spreadsheet
        date;time UTC       | 44289;15:00                                | Munich   | 2021-04-03T15:00 | spreadsheet
        """)
    void theZoneComesFromTheCellTheNameAColumnOrThePosition(
            String names, String rows, String place, String first, String assumption) {
        assertRead(read(names, rows, place, Map.of()), first, assumption);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        25.03.21 09:15 & 25.03.21 13:15                        | Munich   | 2021-03-25T09:15 | day first
        25/03/21 09:15                                         | Munich   | 2021-03-25T09:15 | day first
        3/4/21 09:15                                           | Munich   | 2021-04-03T09:15 | day first
        3/25/21 09:15                                          | Munich   | 2021-03-25T09:15 | -
        21-03-25 09:15 & 21-03-26 09:15                        | Munich   | 2021-03-25T09:15 | year first
        210325 09:15                                           | Munich   | 2021-03-25T09:15 | year first
        25-Mar-21 09:15                                        | Munich   | 2021-03-25T09:15 | -
        03/04/2021 14:15                                       | New York | 2021-03-04T14:15 | month first
        03/04/2021 14:15                                       | Munich   | 2021-04-03T14:15 | day first
        03/04/2021 2:15 PM                                     | Munich   | 2021-03-04T14:15 | month first
        04/04/2021 14:15                                       | Munich   | 2021-04-04T14:15 | -
        03/04/2021 23:59 & 04/04/2021 00:01                    | New York | 2021-04-03T23:59 | day first
        03/04/2021 23:59 & 03/05/2021 00:01                    | Munich   | 2021-03-04T23:59 | month first
        01.03.2021 09:15 & 01.04.2021 13:15 & 01.05.2021 13:15 | New York | 2021-03-01T09:15 | day first
        03.04.2021 09:15 & 03.25.2021 13:15                    | Munich   | 2021-03-04T09:15 | -
        """)
    void theDateOrderFollowsFromValidityDotsContinuityAndCountry(
            String rows, String place, String first, String assumption) {
        assertRead(read("time UTC", rows, place, Map.of()), first, assumption);
        assertRead(read("date;time UTC", rows.replaceAll("(\\d) (\\d)", "$1;$2"), place, Map.of()), first, assumption);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        time       | 2021-07-03 23:30      | zone      | asia/tokyo | 2021-07-03T14:30 | -
        Local Time | 2021-07-03 23:30      | zone      | -03:00     | 2021-07-04T02:30 | -
        time       | 2021-07-03 23:30 CST  | zone      | Asia/Taipei | 2021-07-03T15:30 | -
        time UTC   | 2021-07-03 23:30      | zone      | Asia/Tokyo | 2021-07-03T23:30 | --zone had no effect
        time       | 2021-07-03 23:30 CEST | zone      | Asia/Tokyo | 2021-07-03T21:30 | --zone had no effect
        time UTC   | 03.04.2021 23:30      | dateOrder | mdy        | 2021-03-04T23:30 | -
        time UTC   | 21/04/03 23:30        | dateOrder | ymd        | 2021-04-03T23:30 | -
        time UTC   | 03/04/2021 23:30      | dateOrder | ymd        | 2021-04-03T23:30 | --date-order had no effect
        time UTC   | 2021-04-03 23:30      | dateOrder | mdy        | 2021-04-03T23:30 | --date-order had no effect
        """)
    void anOptionReplacesAGuessAndNothingElse(
            String names, String rows, String option, String value, String first, String assumption) {
        assertRead(read(names, rows, "Munich", Map.of(option, value)), first, assumption);
    }

    @Test
    void localTimesStayInOrderWhenClocksGoBack() {
        String rows = "2021-10-31 02:20 & 2021-10-31 02:50 & 2021-10-31 02:10 & 2021-10-31 03:00";
        assertEquals(
                List.of("2021-10-31T00:20:00Z", "2021-10-31T00:50:00Z", "2021-10-31T01:10:00Z", "2021-10-31T02:00:00Z"),
                times(read("Local Time", rows, "Munich", Map.of())));
    }

    @Test
    void aMoveEndsInTheZoneOfItsDestination() {
        String names = "Start Date;Start Time (local);End Date;End Time (local);end_lat;end_lon";
        CollectingSink sink =
                read(names, "2021-07-03;12:00;2021-07-03;15:00;" + PLACES.get("New York"), "Munich", Map.of());
        assertEquals(
                Span.between(
                        Instant.parse("2021-07-03T10:00:00Z").toEpochMilli(),
                        Instant.parse("2021-07-03T19:00:00Z").toEpochMilli()),
                sink.only(ObservationKind.MOVE).span());
    }

    @Test
    void secondsOfTheDayAreNoSpreadsheetDates() {
        String rows = "43200&43201&43202&43203&43204&43205&43206&43207&43208&43209";
        assertEquals(10, read("time", rows, "Munich", Map.of()).rejects.size());
    }

    @Test
    void aReaderWithoutTheZoneOptionStillReportsUtc() {
        String json = "{\"locations\":[{\"latitudeE7\":1,\"longitudeE7\":2,\"timestamp\":\"2021-07-03T23:30:00\"}]}";
        RecordingVisitor visitor = RecordingVisitor.of(json.getBytes(UTF_8));
        assertEquals(
                List.of(ZonelessTimes.READ_AS_UTC),
                visitor.sinks.values().iterator().next().assumptions);
    }

    private static String longTable() {
        return "time UTC,lat,lon\n" + "3/12/2021 07:00,48.1371,11.5751\n".repeat(200_000)
                + "3/13/2021 00:00,48.1,11.5\n";
    }

    @Test
    void theLastRowOfALongTableCanDecideTheOrder() {
        CollectingSink sink =
                CollectingSink.of(new CsvTrackReader(), longTable().getBytes(UTF_8));
        assertRead(sink, "2021-03-12T07:00", "-");
        assertEquals(200_001, sink.positions().size());
    }

    @Test
    void aTruncatedTableKeepsTheRowsBeforeTheDamage() {
        byte[] packed = TestArchives.gzip(longTable().getBytes(UTF_8));
        RecordingVisitor visitor = RecordingVisitor.of(Arrays.copyOf(packed, packed.length / 2));
        assertTrue(visitor.outcome("in.bin") instanceof Outcome.Partial);
        assertTrue(visitor.all().positions().size() > 90_000);
    }

    @Test
    void aTrackThatCrossesMidnightIsReadRightInAnyOrder() {
        var random = new Random(27);
        List<String> patterns =
                List.of("d/M/yyyy", "M/d/yyyy", "dd/MM/yy", "MM/dd/yy", "yy-MM-dd", "dd.MM.yy", "MM-dd-yyyy");
        for (int round = 0; round < 500; round++) {
            String pattern = patterns.get(random.nextInt(patterns.size()));
            var format = DateTimeFormatter.ofPattern(pattern + " HH:mm", Locale.ROOT);
            LocalDateTime time = LocalDateTime.of(2005, 1, 1, 0, 0).plusDays(random.nextInt(7000));
            var expected = new ArrayList<String>();
            var rows = new ArrayList<String>();
            for (int i = 0; i < 12; i++, time = time.plusHours(5)) {
                expected.add(time.toInstant(ZoneOffset.UTC).toString());
                rows.add(format.format(time));
            }
            assertEquals(expected, times(read("time", String.join("&", rows), "Munich", Map.of())), pattern);
        }
    }
}
