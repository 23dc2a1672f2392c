package datapunk.lake.ingest.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.Fault;
import org.junit.jupiter.api.Test;

class WaitReasonTest {
    private static final Fault AWAY = Fault.outside("database-away", "Away.");
    private static final Fault FULL = Fault.outside("database-full", "Full.");

    @Test
    void aFullDiskIsNamedWithWhatIsMissing() {
        assertEquals("the disk is full; about 2.1 GB more is needed", WaitReason.of(FULL, Long.MAX_VALUE, 34_000_000));
        assertEquals("the disk is full; about 114 MB more is needed", WaitReason.of(FULL, 10_000_000, 1_000_000));
    }

    @Test
    void aDatabaseThatStoppedBecauseOfAFullDiskIsNotJustAway() {
        assertEquals("the disk is full; about 56 MB more is needed", WaitReason.of(AWAY, 8_000_000, 0));
        assertEquals("the database", WaitReason.of(AWAY, 50_000_000_000L, 1_000));
        assertEquals("the database", WaitReason.of(AWAY, Long.MAX_VALUE, 1_000));
    }
}
