package datapunk.lake.formats.crash;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Where one thread is reading, in a file that is mapped into memory. An update needs no system call, and outlives the
 * process. The file is locked as long as its process lives.
 */
final class Trail {
    static final String ENDING = ".trail";

    private static final Logger LOG = Logger.getLogger(Trail.class.getName());
    private static final UUID THIS_PROCESS = UUID.randomUUID();
    private static final UUID NO_FILE = new UUID(0, 0);

    private static final int PROCESS = 0;
    private static final int WORK = 16;
    private static final int FILE = 32;
    private static final int PART = 48;
    private static final int STEP = 56;
    private static final int BYTES = 64;
    private static final int IS_READING = 72;
    private static final int SIZE = 73;

    private final Path path;
    private final @Nullable FileChannel channel;
    private final ByteBuffer memory;
    private final AtomicBoolean isReading = new AtomicBoolean();

    /**
     * The last state of a trail whose process has died.
     *
     * @param wasReading whether the reader itself was running, and not waiting for its records to be stored
     */
    record Death(UUID process, UUID work, Optional<Place> place, boolean wasReading) {}

    private Trail(Path path, @Nullable FileChannel channel, ByteBuffer memory, UUID work) {
        this.path = path;
        this.channel = channel;
        this.memory = memory;
        put(PROCESS, THIS_PROCESS);
        put(WORK, work);
    }

    /** On a full disk the trail is only in memory, because that must not keep anything from being read. */
    static Trail create(Path folder, UUID work) {
        Path path = folder.resolve(THIS_PROCESS + "_" + UUID.randomUUID() + ENDING);
        Path fresh = folder.resolve(path.getFileName() + ".new");
        try {
            Files.createDirectories(folder);
            Files.write(fresh, new byte[SIZE]);
            var channel = FileChannel.open(fresh, StandardOpenOption.READ, StandardOpenOption.WRITE);
            try {
                channel.lock();
                Files.move(fresh, path, StandardCopyOption.ATOMIC_MOVE);
                return new Trail(path, channel, channel.map(FileChannel.MapMode.READ_WRITE, 0, SIZE), work);
            } catch (IOException e) {
                channel.close();
                throw e;
            }
        } catch (IOException e) {
            LOG.warning(() -> "event=crash-trail-unavailable reason=" + e);
            fresh.toFile().delete();
            return new Trail(path, null, ByteBuffer.allocate(SIZE), work);
        }
    }

    /** Reads and deletes a trail, if its process has died. */
    static Optional<Death> takeIfDead(Path path) throws IOException {
        if (path.getFileName().toString().startsWith(THIS_PROCESS.toString())) {
            return Optional.empty(); // Testing its lock would release it.
        }
        try (var channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            var state = ByteBuffer.allocate(SIZE);
            if (channel.tryLock() == null || !Files.deleteIfExists(path) || channel.read(state) < SIZE) {
                return Optional.empty();
            }
            var item = new Place.Item(get(state, FILE), state.getLong(PART));
            return Optional.of(new Death(
                    get(state, PROCESS),
                    get(state, WORK),
                    Optional.of(new Place(item, state.getLong(STEP), state.getLong(BYTES)))
                            .filter(_ -> !item.file().equals(NO_FILE)),
                    state.get(IS_READING) != 0));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    /** Notes that the reader runs. */
    void beginStep(Place.Item item, long step) {
        put(FILE, item.file());
        memory.putLong(PART, item.part()).putLong(STEP, step).put(IS_READING, (byte) 1);
        isReading.setRelease(true);
    }

    void endStep() {
        memory.put(IS_READING, (byte) 0);
        isReading.setRelease(false);
    }

    void advanceTo(long bytes) {
        memory.putLong(BYTES, bytes);
    }

    void leaveFile() {
        put(FILE, NO_FILE);
    }

    /** Any thread may ask. */
    boolean isReading() {
        return isReading.getAcquire();
    }

    /** Any thread may call it. */
    void delete() {
        try (var _ = channel) {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            LOG.log(Level.FINE, "event=crash-trail-left", e);
        }
    }

    private void put(int offset, UUID id) {
        memory.putLong(offset, id.getMostSignificantBits()).putLong(offset + Long.BYTES, id.getLeastSignificantBits());
    }

    private static UUID get(ByteBuffer state, int offset) {
        return new UUID(state.getLong(offset), state.getLong(offset + Long.BYTES));
    }
}
