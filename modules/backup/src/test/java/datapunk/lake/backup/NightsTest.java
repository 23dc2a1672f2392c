package datapunk.lake.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.backup.night.Nights;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class NightsTest {
    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

    private static Instant at(String local) {
        return LocalDateTime.parse(local).atZone(ZONE).toInstant();
    }

    private static boolean due(String last, String now) {
        return Nights.isDue(at(last), at(now), ZONE);
    }

    @Test
    void aBackupIsDueOnceANight() {
        assertFalse(due("2026-03-10T21:00", "2026-03-11T03:29"));
        assertTrue(due("2026-03-10T21:00", "2026-03-11T03:30"));
        assertFalse(due("2026-03-11T03:30", "2026-03-11T23:59"));
    }

    @Test
    void aBackupIsOverdueFromTheFirstNightThatItMissed() {
        assertEquals(Duration.ZERO, Nights.overdue(at("2026-03-10T21:00"), at("2026-03-11T03:00"), ZONE));
        assertEquals(Duration.ofHours(30), Nights.overdue(at("2026-03-10T21:00"), at("2026-03-12T09:30"), ZONE));
    }

    @Test
    void aMachineThatWasOffAtNightMakesUpForIt() {
        assertTrue(due("2026-03-10T21:00", "2026-03-11T20:00"));
        assertFalse(due("2026-03-11T20:01", "2026-03-12T01:00"));
    }

    @Test
    void whenTheClocksChangeThereIsStillOneBackupPerNight() {
        assertTrue(due("2026-03-28T03:30", "2026-03-29T03:30"));
        assertFalse(due("2026-03-29T03:30", "2026-03-29T04:30"));
        assertTrue(due("2026-10-24T03:30", "2026-10-25T03:30"));
        assertFalse(due("2026-10-25T03:30", "2026-10-25T04:30"));
    }
}
