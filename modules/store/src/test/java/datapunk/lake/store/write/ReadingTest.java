package datapunk.lake.store.write;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.StoreWriteApi.ReadSettings;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.model.ObservationKind;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ReadingTest {
    private static final ReaderVersion OLD = new ReaderVersion("gpx", 1, 1);
    private static final ReaderVersion NEW = new ReaderVersion("gpx", 2, 1);

    private static Reading reading(ReaderVersion by, boolean complete, long fixes) {
        return new Reading(
                UUID.randomUUID(),
                by,
                complete,
                false,
                fixes,
                0,
                false,
                Map.of("fix", fixes),
                Optional.empty(),
                false,
                Set.of(),
                0,
                ReadSettings.NONE,
                OptionalLong.empty(),
                Set.of(ObservationKind.FIX),
                false,
                false);
    }

    @Test
    void aCompleteReadingTakesThePlaceOfOneThatStatesNoMore() {
        assertTrue(reading(NEW, true, 10).replaces(reading(OLD, true, 10), false));
        assertFalse(reading(NEW, true, 9).replaces(reading(OLD, true, 10), false));
        assertTrue(reading(NEW, true, 9).replaces(reading(OLD, true, 10), true));
    }

    @Test
    void anOlderReaderNeverTakesThePlaceOfANewerOne() {
        assertFalse(reading(OLD, true, 10).replaces(reading(NEW, true, 10), true));
    }

    @Test
    void aReadingThatBrokeOffOnlyTakesThePlaceOfOneThatDidSoEarlier() {
        assertFalse(reading(NEW, false, 10).replaces(reading(OLD, true, 5), false));
        assertTrue(reading(NEW, false, 10).replaces(reading(OLD, false, 5), false));
        assertFalse(reading(NEW, false, 4).replaces(reading(OLD, false, 5), false));
        assertTrue(reading(OLD, true, 4).replaces(reading(NEW, false, 5), false));
    }

    @Test
    void aFileIsReadAgainOnlyWhenSomethingCanBeLearned() {
        assertTrue(reading(NEW, true, 10).suffices(NEW, false));
        assertTrue(reading(NEW, true, 10).suffices(OLD, false));
        assertFalse(reading(OLD, true, 10).suffices(NEW, false));
        assertFalse(reading(new ReaderVersion("unknown", 9, 1), true, 0).suffices(NEW, false));
        var declined = new Reading(
                UUID.randomUUID(),
                OLD,
                true,
                false,
                1,
                0,
                false,
                Map.of("fix", 1L),
                Optional.of(NEW),
                false,
                Set.of(),
                0,
                ReadSettings.NONE,
                OptionalLong.empty(),
                Set.of(),
                false,
                false);
        assertTrue(declined.suffices(NEW, false));
        assertFalse(declined.suffices(NEW, true));
    }

    @Test
    void changedRulesMatterOnlyForFilesWithRejectedRecords() {
        var stricter = new ReaderVersion("gpx", 1, 2);
        var rejected = new Reading(
                UUID.randomUUID(),
                OLD,
                true,
                false,
                5,
                1,
                false,
                Map.of(),
                Optional.empty(),
                false,
                Set.of(),
                0,
                ReadSettings.NONE,
                OptionalLong.empty(),
                Set.of(),
                false,
                false);
        assertTrue(reading(OLD, true, 5).suffices(stricter, false));
        assertFalse(rejected.suffices(stricter, false));
    }

    @Test
    void aReadingIsAsGoodForAnImportIfItLeavesOutTheSameOfWhatTheFileHolds() {
        var whole = reading(NEW, true, 10);
        assertTrue(whole.leavesOut(Set.of()));
        assertTrue(whole.leavesOut(Set.of(ObservationKind.MESSAGE)), "there are no mails in it");
        assertFalse(whole.leavesOut(Set.of(ObservationKind.FIX)));
        var brokeOff = reading(NEW, false, 10);
        assertFalse(brokeOff.leavesOut(Set.of(ObservationKind.MESSAGE)), "mails may follow");
    }
}
