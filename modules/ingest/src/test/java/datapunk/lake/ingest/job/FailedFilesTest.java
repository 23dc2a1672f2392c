package datapunk.lake.ingest.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.Ledger.Status;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailedFilesTest {
    private final FailedFiles failedFiles = new FailedFiles();

    @Test
    void aFileThatFailsIsCountedAmongOthersAndExplainedByItself() {
        failedFiles.add("It ends too early.");
        assertEquals(Status.DONE, failedFiles.status(3));
        assertEquals(Optional.of("1 of 3 files could not be read."), failedFiles.message(3));
        assertEquals(Status.FAILED, failedFiles.status(1));
        assertEquals(Optional.of("It ends too early."), failedFiles.message(1));
    }

    @Test
    void aLateFailureCountsForTheFileThatItBelongsTo() {
        var first = failedFiles.ofCurrentFile();
        failedFiles.add("It ends too early.");
        failedFiles.nextFile();
        first.accept("It cannot be stored.");
        assertEquals(Optional.of("1 of 2 files could not be read."), failedFiles.message(2));
    }

    @Test
    void anImportWithoutFailuresHasNothingToSay() {
        assertEquals(Status.DONE, failedFiles.status(2));
        assertEquals(Optional.empty(), failedFiles.message(2));
    }
}
