package datapunk.lake.backup;

import datapunk.lake.bus.backup.BackupStatus;

/** Hears how far a backup or its restoration is, a few times a second. */
@FunctionalInterface
public interface Progress {
    /** Called with what is being done, such as "writing the database", and the bytes that are done. */
    void at(String step, long bytes);

    /** The same for a step that the page shows too. {@code totalBytes} is 0 if its size is unknown. */
    default void at(BackupStatus.Step kind, String step, long bytes, long totalBytes) {
        at(totalBytes > 0 ? step + ", " + Math.min(100, bytes * 100 / totalBytes) + "%" : step, bytes);
    }
}
