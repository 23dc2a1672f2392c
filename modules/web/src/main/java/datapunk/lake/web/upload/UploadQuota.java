package datapunk.lake.web.upload;

import datapunk.lake.bus.Fault;
import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Admits one member's uploads while they fit into a quota. Counting reads all of the member's files, so a count is reused
 * for a moment, and admitted uploads are added to it. Blocks; thread-safe.
 */
final class UploadQuota {
    static final Duration COUNT_VALIDITY = Duration.ofSeconds(2);

    private final long quota;
    private final UploadFolder folder;
    private final LongSupplier nanos;
    private long used;
    private long validUntil;

    UploadQuota(long quota, UploadFolder folder, LongSupplier nanos) {
        this.quota = quota;
        this.folder = folder;
        this.nanos = nanos;
        this.validUntil = nanos.getAsLong();
    }

    /** Begins an upload and returns its ID; fault {@code upload-quota}. */
    synchronized String begin(String name, long bytes) throws IOException {
        if (nanos.getAsLong() - validUntil >= 0) {
            used = folder.countUsedBytes();
            validUntil = nanos.getAsLong() + COUNT_VALIDITY.toNanos();
        }
        if (bytes > quota - used) {
            throw Fault.user(
                            "upload-quota",
                            "This file of " + bytes + " bytes does not fit in your upload quota of " + quota
                                    + " bytes, of which " + used + " are used. Discard unfinished uploads, undo imports"
                                    + " that you no longer need, or ask the administrator to raise lake.upload.quota.")
                    .exception();
        }
        String id = folder.begin(name, bytes);
        used += bytes;
        return id;
    }

    /** Makes the next upload count again, because space was freed. */
    synchronized void discardCount() {
        validUntil = nanos.getAsLong();
    }
}
