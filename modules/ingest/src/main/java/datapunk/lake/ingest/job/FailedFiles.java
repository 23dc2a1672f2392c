package datapunk.lake.ingest.job;

import datapunk.lake.bus.store.Ledger.Status;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Counts the files of an import that could not be read, from which follows how it ends. */
final class FailedFiles {
    private final SortedMap<Integer, String> failed = Collections.synchronizedSortedMap(new TreeMap<>());
    private int current;
    private boolean driveFailed;

    /** Moves on to the next input file. */
    void nextFile() {
        current++;
    }

    /** Counts the current input file as failed. */
    void add(String why) {
        ofCurrentFile().accept(why);
    }

    /** Counts the file that is current now as failed, when it is called later from any thread. */
    Consumer<String> ofCurrentFile() {
        int file = current;
        return why -> failed.put(file, why);
    }

    /** Notes that a drive or a network share failed, so that the import has to be repeated. */
    void driveFailed() {
        driveFailed = true;
    }

    boolean hasDriveFailed() {
        return driveFailed;
    }

    /** The final status of an import with this number of files. */
    Status status(int files) {
        return driveFailed || !failed.isEmpty() && failed.size() == files ? Status.FAILED : Status.DONE;
    }

    /** The message for an import with this number of files. */
    Optional<String> message(int files) {
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                files == 1
                        ? failed.lastEntry().getValue()
                        : failed.size() + " of " + files + " files could not be read.");
    }
}
