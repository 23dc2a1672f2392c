package datapunk.lake.media.source;

import datapunk.lake.model.Owner;
import datapunk.lake.objects.Scratch;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future.State;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Temporary files that several requests need, such as an unpacked video while it is played. Thread-safe. */
public final class FileCache implements Closeable {
    private static final long MAX_BYTES = 2L << 30;
    /** A caller has this long to open a file. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    private static final Duration MAX_IDLE = Duration.ofMinutes(10);

    /** Writes a file. */
    public interface Maker {
        /** Creates this file. */
        void make(Path file) throws IOException;
    }

    /** A version of an item, such as a size. */
    public record Key(Owner owner, UUID item, String version) {}

    private static final class Entry {
        final FutureTask<Path> file;
        Instant used;

        Entry(FutureTask<Path> file, Instant used) {
            this.file = file;
            this.used = used;
        }

        long bytes() {
            return file.state() == State.SUCCESS ? file.resultNow().toFile().length() : 0;
        }
    }

    private final Path temporary;
    private final InstantSource clock;
    private final Map<Key, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
    private @Nullable Scratch folder;

    /** Keeps its files in a folder below this one. */
    public FileCache(Path temporary, InstantSource clock) {
        this.temporary = temporary;
        this.clock = clock;
    }

    /** The file, which is made once however many callers wait for it. Blocks. */
    public Path get(Key key, Maker maker) throws IOException {
        Entry entry = entry(key, maker);
        entry.file.run();
        try {
            Path file = entry.file.get();
            synchronized (this) {
                entry.used = clock.instant();
            }
            return file;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } catch (ExecutionException e) {
            synchronized (this) {
                entries.remove(key, entry);
            }
            throw unwrap(e);
        }
    }

    /** Returns why a file could not be made, or throws it if it is unchecked. */
    public static IOException unwrap(ExecutionException error) {
        if (error.getCause() instanceof RuntimeException cause) {
            throw cause;
        }
        return error.getCause() instanceof IOException cause ? cause : new IOException(error);
    }

    /** The file, if it has been made. */
    public synchronized Optional<Path> find(Key key) {
        Entry entry = entries.get(key);
        if (entry == null || entry.file.state() != State.SUCCESS) {
            return Optional.empty();
        }
        entry.used = clock.instant();
        return Optional.of(entry.file.resultNow());
    }

    private synchronized Entry entry(Key key, Maker maker) throws IOException {
        if (!entries.containsKey(key)) {
            evict();
        }
        Scratch scratch = folder != null ? folder : Scratch.create(temporary, 0, "media");
        folder = scratch;
        Path file = scratch.path().resolve(UUID.randomUUID().toString());
        Entry entry = entries.computeIfAbsent(
                key, _ -> new Entry(new FutureTask<>(() -> make(maker, file)), clock.instant()));
        entry.used = clock.instant();
        return entry;
    }

    private static Path make(Maker maker, Path file) throws IOException {
        try {
            maker.make(file);
            return file;
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    /** Deletes idle files, and the least recently used ones beyond the size limit. */
    public synchronized void evict() throws IOException {
        long bytes = entries.values().stream().mapToLong(Entry::bytes).sum();
        for (Iterator<Entry> all = entries.values().iterator(); all.hasNext(); ) {
            Entry entry = all.next();
            Duration idle = Duration.between(entry.used, clock.instant());
            if (entry.file.state() == State.SUCCESS && idle.compareTo(bytes > MAX_BYTES ? GRACE : MAX_IDLE) > 0) {
                bytes -= entry.bytes();
                Files.deleteIfExists(entry.file.resultNow());
                all.remove();
            }
        }
    }

    /** Deletes the files of items that are gone. */
    public void remove(Set<UUID> items) throws IOException {
        removeIf(key -> items.contains(key.item()));
    }

    /** Deletes the files of an account, and returns whether some remain because they are still being made. */
    public synchronized boolean removeAll(Owner owner) throws IOException {
        Predicate<Key> isOwn = key -> key.owner().equals(owner);
        removeIf(isOwn);
        return entries.keySet().stream().anyMatch(isOwn);
    }

    private synchronized void removeIf(Predicate<Key> isGone) throws IOException {
        for (Key key : List.copyOf(entries.keySet())) {
            Entry entry = isGone.test(key) ? entries.get(key) : null;
            if (entry != null && entry.file.state() == State.SUCCESS) {
                Files.deleteIfExists(entry.file.resultNow());
                entries.remove(key);
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (folder != null) {
            folder.close();
        }
    }
}
