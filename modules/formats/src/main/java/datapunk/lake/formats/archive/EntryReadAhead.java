package datapunk.lake.formats.archive;

import java.io.IOError;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The entries of a zip in their order. While some are being used, another thread unpacks the next ones, if they are small:
 * an archive of many small files is read by two threads.
 */
final class EntryReadAhead implements AutoCloseable {
    /** Largest entry that is unpacked ahead, in bytes. */
    private static final int SMALL = 8 * 1024;

    private static final int BATCH_BYTES = 256 * 1024;
    private static final int BATCH_ENTRIES = 1000;

    /** Larger than any entry, because zlib takes its fast path only while there is room for 258 more bytes. */
    private final byte[] scratch = new byte[SMALL + 512];

    private final ZipDirectory.Entries entries;
    private final Unpacking unpacking;
    private Batch batch = new Batch(List.of(), Optional.empty());
    private CompletableFuture<Batch> ahead;
    private int used;

    /** How an entry is unpacked by the other thread. */
    interface Unpacking {
        /** The content of an entry, with all checks. */
        InputStream unpack(ZipDirectory.Entry entry) throws IOException;
    }

    /** An entry. @param content all of its bytes, if it was unpacked ahead and is undamaged */
    record UnpackedEntry(ZipDirectory.Entry entry, Optional<byte[]> content) {}

    /** @param damage why there are no more entries, if the directory is damaged */
    private record Batch(List<UnpackedEntry> entries, Optional<IOException> damage) {}

    EntryReadAhead(ZipDirectory.Entries entries, Unpacking unpacking) {
        this.entries = entries;
        this.unpacking = unpacking;
        this.ahead = readAhead();
    }

    /** The next entry, or empty at the end. @throws IOException when the directory is damaged */
    Optional<UnpackedEntry> next() throws IOException {
        if (used == batch.entries().size()) {
            if (batch.damage().isPresent()) {
                throw batch.damage().get();
            }
            batch = await();
            used = 0;
            if (batch.entries().isEmpty() && batch.damage().isEmpty()) {
                return Optional.empty();
            }
            ahead = readAhead();
        }
        return used < batch.entries().size() ? Optional.of(batch.entries().get(used++)) : next();
    }

    private CompletableFuture<Batch> readAhead() {
        return CompletableFuture.supplyAsync(
                this::nextBatch, task -> Thread.ofVirtual().name("unzip").start(task));
    }

    private Batch await() {
        try {
            return ahead.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOError driveFailed) {
                throw driveFailed;
            }
            throw e;
        }
    }

    private Batch nextBatch() {
        List<UnpackedEntry> next = new ArrayList<>();
        try {
            int bytes = 0;
            while (bytes < BATCH_BYTES && next.size() < BATCH_ENTRIES) {
                Optional<ZipDirectory.Entry> entry = entries.next();
                if (entry.isEmpty()) {
                    break;
                }
                Optional<byte[]> content = unpacked(entry.get());
                next.add(new UnpackedEntry(entry.get(), content));
                bytes += content.map(c -> c.length).orElse(BATCH_BYTES);
            }
            return new Batch(next, Optional.empty());
        } catch (IOException e) {
            return new Batch(next, Optional.of(e));
        }
    }

    /** The whole content. Empty if it is large or damaged; then it is read when it is wanted, which says what is wrong. */
    private Optional<byte[]> unpacked(ZipDirectory.Entry entry) {
        if (entry.size() < 0 || entry.size() > SMALL || entry.isFolder()) {
            return Optional.empty();
        }
        try {
            return UnpackGuard.wrapFailures(() -> read(entry));
        } catch (IOException | IOError e) {
            return Optional.empty();
        }
    }

    private Optional<byte[]> read(ZipDirectory.Entry entry) throws IOException {
        try (InputStream in = unpacking.unpack(entry)) {
            int length = in.readNBytes(scratch, 0, scratch.length);
            return length == entry.size() ? Optional.of(Arrays.copyOf(scratch, length)) : Optional.empty();
        }
    }

    /** Waits until the other thread has stopped. */
    @Override
    public void close() {
        ahead.handle((done, error) -> true).join();
    }
}
