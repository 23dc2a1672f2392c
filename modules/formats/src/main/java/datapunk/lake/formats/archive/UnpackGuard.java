package datapunk.lake.formats.archive;

import datapunk.lake.formats.limit.LimitException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Optional;

/** Counts the entries and bytes unpacked from one outer file, and stops at the {@link ArchiveLimits}. */
public final class UnpackGuard {
    private static final long SKIP_STEP = 1 << 20;

    private final ArchiveLimits limits;
    private final long fileSize;
    private long entries;
    private long bytes;
    private Optional<String> tripped = Optional.empty();

    /** @param fileSize size of the outer file in bytes */
    public UnpackGuard(ArchiveLimits limits, long fileSize) {
        this.limits = limits;
        this.fileSize = fileSize;
    }

    /** Number of entries so far, including folders and refused ones. */
    public long entries() {
        return entries;
    }

    /** Why the whole file was given up, if it was. */
    public Optional<String> tripped() {
        return tripped;
    }

    /** The limits. */
    public ArchiveLimits limits() {
        return limits;
    }

    void countEntry() throws ArchiveLimitException {
        if (++entries > limits.entries()) {
            throw trip(String.format(
                    Locale.ROOT,
                    "The archive exceeds the limit of %,d entries. Reading stopped there.",
                    limits.entries()));
        }
    }

    /** Watches an unpacked stream. */
    public InputStream watch(InputStream in) {
        return watch(in, 0);
    }

    /** Watches an unpacked stream. @param packedBytes packed size of this entry, or 0 when unknown */
    InputStream watch(InputStream in, long packedBytes) {
        return new GuardedInputStream(in, packedBytes);
    }

    private ArchiveLimitException trip(String why) {
        tripped = Optional.of(why);
        return new ArchiveLimitException(why);
    }

    private boolean isBomb(long unpacked, long packedSize) {
        return unpacked > limits.ratioFrom() && packedSize > 0 && unpacked / packedSize > limits.ratio();
    }

    private final class GuardedInputStream extends InputStream {
        private final InputStream in;
        private final long packedSize;
        private long entryBytes;

        GuardedInputStream(InputStream in, long packedSize) {
            this.in = in;
            this.packedSize = packedSize;
        }

        private void count(long n) throws ArchiveLimitException {
            entryBytes += n;
            bytes += n;
            if (tripped.isPresent()) {
                throw new ArchiveLimitException(tripped.get());
            }
            if (bytes > limits.bytes()) {
                throw trip(String.format(
                        Locale.ROOT,
                        "The archive expands to more than the limit of %,d bytes. Reading stopped there.",
                        limits.bytes()));
            }
            if (isBomb(bytes, fileSize)) {
                throw trip(bombText());
            }
            if (isBomb(entryBytes, packedSize)) {
                throw new ArchiveLimitException(bombText());
            }
        }

        private String bombText() {
            return String.format(
                    Locale.ROOT,
                    "The archive expands to more than %,d times its size and may be a decompression bomb."
                            + " Reading stopped there.",
                    limits.ratio());
        }

        @Override
        public int available() throws IOException {
            return in.available();
        }

        @Override
        public int read() throws IOException {
            int c = wrapFailures(() -> in.read());
            if (c >= 0) {
                count(1);
            }
            return c;
        }

        @Override
        public int read(byte[] b, int off, int len) throws IOException {
            int n = wrapFailures(() -> in.read(b, off, len));
            if (n > 0) {
                count(n);
            }
            return n;
        }

        /** In steps, because skipping what is packed unpacks it. */
        @Override
        public long skip(long n) throws IOException {
            long skipped = wrapFailures(() -> in.skip(Math.min(n, SKIP_STEP)));
            if (skipped > 0) {
                count(skipped);
            }
            return skipped;
        }
    }

    /** A step of unpacking. */
    public interface Step<T> {
        /** Runs it. */
        T run() throws IOException;
    }

    /**
     * Runs a step of a library. On damaged bytes a library may throw any exception; here all of them become an {@link
     * IOException}. An exceeded limit is no damage, and is passed on.
     */
    public static <T> T wrapFailures(Step<T> step) throws IOException {
        try {
            return step.run();
        } catch (LimitException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new IOException("the compressed data is invalid", e);
        }
    }
}
