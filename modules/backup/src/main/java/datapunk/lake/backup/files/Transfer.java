package datapunk.lake.backup.files;

import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/** Copies a file while it hashes it, and tells a file that cannot be read from a target that cannot be written. */
public final class Transfer {
    private static final int BUFFER_BYTES = 1 << 18;

    /** Opens what is copied. */
    @FunctionalInterface
    public interface Source {
        /** A new stream. */
        InputStream open() throws IOException;
    }

    /** What was copied. */
    public record Copied(String sha256, long bytes) {}

    private Transfer() {}

    /**
     * Copies a source, and leaves the target open.
     *
     * @param counter receives the size of each part
     * @throws UnreadableException when the source fails, unless its whole store is unavailable
     */
    public static Copied copy(Source source, OutputStream target, LongConsumer counter) throws IOException {
        var hash = new Sha256();
        byte[] buffer = new byte[BUFFER_BYTES];
        long total = 0;
        try (InputStream in = open(source)) {
            for (int count = read(in, buffer); count > 0; count = read(in, buffer)) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("interrupted");
                }
                hash.add(buffer, count);
                target.write(buffer, 0, count);
                total += count;
                counter.accept(count);
            }
        }
        return new Copied(hash.hex(), total);
    }

    /** The same for a source whose checksum is known; it is unreadable if it has another one. */
    public static void copyChecked(Source source, String sha256, OutputStream target, LongConsumer counter)
            throws IOException {
        if (!copy(source, target, counter).sha256().equals(sha256)) {
            throw new UnreadableException("its checksum is wrong", null);
        }
    }

    /** Makes a hard link, and returns whether that was possible. It is not across disks, nor on all of them. */
    public static boolean link(Path source, Path target) {
        try {
            Files.createLink(target, source);
            return true;
        } catch (UnsupportedOperationException | IOException _) {
            return false;
        }
    }

    private static InputStream open(Source source) throws IOException {
        try {
            return source.open();
        } catch (IOException e) {
            throw classify(e);
        }
    }

    private static int read(InputStream in, byte[] buffer) throws IOException {
        try {
            return in.readNBytes(buffer, 0, buffer.length);
        } catch (IOException e) {
            throw classify(e);
        }
    }

    /** The failure of a whole store as it is, and any other as that of one file. */
    public static IOException classify(IOException failure) {
        return failure instanceof StoreException store && store.kind() != StoreException.Kind.MISSING
                ? failure
                : new UnreadableException(String.valueOf(failure.getMessage()), failure);
    }
}
