package datapunk.lake.recovery.restore;

import java.time.Instant;
import java.util.Optional;

/**
 * The result of a recovery.
 *
 * @param backup the label of the base backup
 * @param lastCommit the last commit that was replayed; empty if there was none after the base backup
 * @param aside the folder or database that has the previous data; empty if there was none, or in a dry run
 */
public record Recovered(String backup, Optional<Instant> lastCommit, long points, Optional<String> aside) {

    /** The same after the swap. */
    public Recovered withAside(Optional<String> previous) {
        return new Recovered(backup, lastCommit, points, previous);
    }
}
