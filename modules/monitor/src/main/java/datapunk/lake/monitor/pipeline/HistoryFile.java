package datapunk.lake.monitor.pipeline;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.logging.Logger;
import java.util.zip.CRC32C;

/**
 * A ring of equal time steps in a file of bounded size. The processes of a data folder add to the same slots under a file
 * lock. Each slot has its step number and a checksum, so one that is outdated or damaged counts as idle. Blocks;
 * thread-safe.
 */
final class HistoryFile {
    private static final Logger LOG = Logger.getLogger(HistoryFile.class.getName());
    private static final int CHECKED_BYTES = Long.BYTES + Activity.BYTES;
    static final int SLOT_BYTES = CHECKED_BYTES + Integer.BYTES;

    private final Path file;
    private final Duration step;
    private final int slots;

    /** By step number. It is kept while the file is locked or cannot be written. */
    private final NavigableMap<Long, Activity> unsaved = new TreeMap<>();

    private boolean failing;

    HistoryFile(Path file, Duration step, int slots) {
        this.file = file;
        this.step = step;
        this.slots = slots;
    }

    Duration step() {
        return step;
    }

    /** Start of the step that contains an instant. */
    Instant start(Instant at) {
        return Instant.ofEpochSecond(number(at) * step.toSeconds());
    }

    /** Adds activity to the step that contains an instant. */
    synchronized void add(Instant at, Activity activity) {
        unsaved.merge(number(at), activity, Activity::plus);
        if (unsaved.size() > slots) {
            unsaved.pollFirstEntry();
        }
        save();
    }

    /** Writes what is not in the file yet, if that is possible now. */
    synchronized void save() {
        if (unsaved.isEmpty()) {
            return;
        }
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            try (var channel = FileChannel.open(file, CREATE, READ, WRITE);
                    FileLock lock = channel.tryLock()) {
                while (lock != null && !unsaved.isEmpty()) {
                    long number = unsaved.firstKey();
                    write(
                            channel,
                            number,
                            read(channel, number).plus(unsaved.firstEntry().getValue()));
                    unsaved.pollFirstEntry();
                }
            }
            failing = false;
        } catch (OverlappingFileLockException _) {
            LOG.fine("event=pipeline-history-locked");
        } catch (IOException e) {
            if (!failing) {
                LOG.warning(() -> "event=pipeline-history-not-saved reason=" + e);
            }
            failing = true;
        }
    }

    /** Whether the last attempt to write failed. */
    synchronized boolean isFailing() {
        return failing;
    }

    /** The steps with activity by their start, from one step to another, both included. */
    synchronized SortedMap<Instant, Activity> read(Instant first, Instant last) {
        var found = new TreeMap<Long, Activity>(unsaved.subMap(number(first), true, number(last), true));
        try (var channel = FileChannel.open(file, READ)) {
            for (long number = number(first); number <= number(last); number++) {
                Activity saved = read(channel, number);
                if (!saved.isIdle()) {
                    found.merge(number, saved, Activity::plus);
                }
            }
        } catch (IOException e) {
            LOG.fine(() -> "event=pipeline-history-not-read reason=" + e);
        }
        var byStart = new TreeMap<Instant, Activity>();
        found.forEach((number, activity) -> byStart.put(Instant.ofEpochSecond(number * step.toSeconds()), activity));
        return byStart;
    }

    private Activity read(FileChannel channel, long number) throws IOException {
        ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES);
        boolean valid = channel.read(slot, position(number)) == SLOT_BYTES
                && slot.getLong(0) == number
                && slot.getInt(CHECKED_BYTES) == checksum(slot);
        return valid ? Activity.read(slot.position(Long.BYTES)) : Activity.NONE;
    }

    private void write(FileChannel channel, long number, Activity activity) throws IOException {
        ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES).putLong(number);
        activity.write(slot);
        slot.putInt(checksum(slot)).flip();
        while (slot.hasRemaining()) {
            channel.write(slot, position(number) + slot.position());
        }
    }

    private static int checksum(ByteBuffer slot) {
        var crc = new CRC32C();
        crc.update(slot.slice(0, CHECKED_BYTES));
        return (int) crc.getValue();
    }

    private long number(Instant at) {
        return Math.floorDiv(at.getEpochSecond(), step.toSeconds());
    }

    private long position(long number) {
        return (long) Math.floorMod(number, slots) * SLOT_BYTES;
    }
}
