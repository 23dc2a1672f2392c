package datapunk.lake.monitor.logs;

import java.util.logging.Level;

/**
 * The settings for log files.
 *
 * @param json whether lines are JSON objects rather than {@code key=value} pairs
 * @param fileBytes the size at which a file is rotated
 * @param files the number of files that each process keeps
 */
public record LogConfig(Level level, boolean json, long fileBytes, int files) {
    /** The defaults. */
    public static final LogConfig DEFAULT = new LogConfig(Level.INFO, false, 8 << 20, 4);
}
