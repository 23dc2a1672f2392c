package datapunk.lake.store.removal.traces;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.store.day.DeletedTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExcerptTimesTest {
    private static final long START = Instant.parse("2023-05-06T10:00:00Z").toEpochMilli();
    private static final List<DeletedTime> HOUR = List.of(new DeletedTime(START, START + 3_600_000));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            2023-05-06T10:31:00Z,-33.936789,218.861234                      | value | true  | true
            2023-05-06T11:00:00Z,-33.936789,218.861234                      | value | false | false
            time=2023-05-06T10:00:00.250Z latitude=1 longitude=999          | value | true  | true
            <trkpt lat="1.2345"><time>2023-05-06T12:31:00+02:00</time>      | value | true  | true
            <trkpt lat="1.2345"><time>2023-05-06T10:31:00+02:00</time>      | value | false | false
            2023-05-06 20:31:00;-33,936789;                                 | value | true  | true
            06.05.2023 12:31;-33,936789;                                    | value | true  | true
            5/6/23 6:31 AM,-33.936789,                                      | value | true  | true
            16.05.2023 12:31;-33,936789;                                    | value | false | false
            {"timestampMs": "1683369060000", "latitudeE7": 525000000}       | value | true  | true
            1683369060,-33.936789,                                          | value | true  | true
            1683379060,-33.936789,                                          | value | false | false
            {"latitudeE7": 1395500000, "activity": [{"type": "STILL"        | value | true  | false
            $GPRMC,103100,A,3356.207,S,,,0.0,,060523*00                     | value | true  | false
            the day after,35.5123,139.55                                    | time- | false | false
            BEGIN:VCARD                                                     | value | false | false
            """)
    void anExcerptGoesUnlessItIsOfAnotherTime(String text, String reason, boolean ifFileIsNear, boolean otherwise) {
        var times = new ExcerptTimes(reason, text);
        assertEquals(List.of(ifFileIsNear, otherwise), List.of(times.mayBeIn(HOUR, true), times.mayBeIn(HOUR, false)));
    }
}
