package datapunk.lake.recovery.restore;

import java.io.IOException;
import java.util.List;

/** Point-in-time recovery of one kind of installation. Failures are a {@code BackupException}. */
public interface Restorer {

    /** The times that can be recovered. */
    RecoverableRange range() throws IOException;

    /** The folders or databases that earlier restores have set aside. */
    List<String> asides() throws IOException;

    /** Recovers into a side instance, verifies it and discards it. The lake may be running. */
    Recovered dryRun(RecoveryTarget target) throws IOException;

    /** Recovers into a side instance, verifies it and swaps it in. The previous data is set aside. */
    Recovered restore(RecoveryTarget target) throws IOException;
}
