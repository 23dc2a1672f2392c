package datapunk.lake.embedding;

import java.util.Optional;

/** Estimates the end of a transfer from its average speed. Bytes that an earlier attempt left do not count. */
public final class TransferRate {
    /** A larger step skips what was already there. */
    private static final long MAX_STEP_BYTES = 1 << 20;

    private long startNanos = System.nanoTime();
    private long startBytes;
    private long lastBytes;

    /** Takes the current progress, and returns the seconds left once a second has been measured. */
    public Optional<Long> estimateSecondsLeft(long bytes, long total) {
        if (Math.abs(bytes - lastBytes) > MAX_STEP_BYTES) {
            startNanos = System.nanoTime();
            startBytes = bytes;
        }
        lastBytes = bytes;
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        return seconds < 1 || bytes <= startBytes
                ? Optional.empty()
                : Optional.of((long) Math.ceil(seconds * (total - bytes) / (bytes - startBytes)));
    }
}
