package datapunk.lake.recovery.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryTargetTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @ParameterizedTest
    @CsvSource({
        "2026-03-04 18:30, 2026-03-04T17:30:00Z",
        "2026-07-04T18:30:15, 2026-07-04T16:30:15Z",
        "2026-03-04T18:30:15.123456789Z, 2026-03-04T18:30:15.123456Z",
        "2026-03-04 18:30 UTC, 2026-03-04T18:30:00Z",
        "2026-03-04 18:30:15.5+00, 2026-03-04T18:30:15.500Z",
        "2026-03-04 18:30 -0330, 2026-03-04T22:00:00Z",
        "2026-03-04 18:30 America/Argentina/Buenos_Aires, 2026-03-04T21:30:00Z",
        "2026-10-25T02:30+01:00, 2026-10-25T01:30:00Z"
    })
    void aTimeIsLocalUnlessItHasAZone(String text, Instant expected) {
        assertEquals(Optional.of(expected), RecoveryTarget.parse(text, BERLIN).time());
        assertEquals(
                Optional.of(expected),
                RecoveryTarget.parse(RecoveryTarget.format(expected, BERLIN), BERLIN)
                        .time());
    }

    @ParameterizedTest
    @CsvSource({
        "2026-10-25 02:30, 'Use 2026-10-25T02:30+02:00 for the first, or 2026-10-25T02:30+01:00'",
        "2026-03-29 02:30, does not exist in Europe/Berlin",
        "2026-03-08 02:30 America/New_York, does not exist in America/New_York",
        "2026-03-04, Invalid time",
        "2026-02-30 10:00, Invalid time",
        "2026-03-04 24:30, Invalid time",
        "2026-07-04 18:30 CET, Invalid time",
        "2026-03-04 18:30 Europe/Atlantis, Invalid time",
        "2026-03-04 18:30+25:00, Invalid time",
        "yesterday, Invalid time",
        "'', Invalid time"
    })
    void anythingButExactlyOneMomentIsRefused(String text, String part) {
        String message =
                String.valueOf(assertThrows(IllegalArgumentException.class, () -> RecoveryTarget.parse(text, BERLIN))
                        .getMessage());
        assertTrue(message.contains(part) && message.contains('"' + text + '"'), message);
    }

    @Test
    void theTargetIsEchoedInUtcAndLocalTime() {
        assertEquals(
                "2026-03-04 17:30:00 UTC (2026-03-04 18:30:00 local time, Europe/Berlin)",
                RecoveryTarget.parse("2026-03-04 18:30", BERLIN).describe());
        assertEquals(Optional.empty(), RecoveryTarget.parse("latest", BERLIN).time());
    }
}
