package datapunk.lake.ingest.group;

import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.FileOptions;
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.bus.store.StoreWriteApi.ReadSettings;
import datapunk.lake.bus.store.group.FileGroupApi.WholeFile;
import datapunk.lake.bus.store.group.KnownContents;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The small files of one import that have been read but not committed. A content that is new to the account needs nothing
 * from the store before it is read, so its line is held back and written with its records. Used by the reading thread.
 */
public final class SmallFiles {
    private static final long MAX_BYTES = 4 << 20;

    /** What a file counts as at least, in records, because of its buffers. */
    private static final long MIN_WEIGHT = 512;

    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final int firstLine;
    private final long groupWeight;
    private final Supplier<KnownContents> load;
    private final List<Member> members = new ArrayList<>();
    private @Nullable KnownContents known;
    private @Nullable Held held;
    private long weight;
    private long sinceNanos;

    /** A line that is not written yet, and who is told if its file cannot be stored. */
    private record Held(OpenFile open, Consumer<String> onFailure) {}

    /** A file of a group. */
    public record Member(WholeFile file, Consumer<String> onFailure) {}

    /**
     * No files yet.
     *
     * @param firstLine the first line that may be held; for fewer it is not worth loading the known contents
     * @param groupWeight number of records at which a group is full
     */
    public SmallFiles(int firstLine, long groupWeight, Supplier<KnownContents> load) {
        this.firstLine = firstLine;
        this.groupWeight = groupWeight;
        this.load = load;
    }

    /**
     * Is told of every line before it is opened, and holds it back if it can.
     *
     * @param single false for an archive or a folder, which stay open while other contents are read
     * @return the line with the read options that apply, if it is held
     */
    public Optional<OpenFile> offer(OpenFile open, boolean single, Consumer<String> onFailure) {
        if (open.ordinal() < firstLine) {
            return Optional.empty();
        }
        if (known == null) {
            known = load.get();
        }
        if (!known.add(open.file()) || !single || open.bytes() > MAX_BYTES || open.ordinal() < known.lines()) {
            return Optional.empty();
        }
        held = new Held(withDefaultOptions(open), onFailure);
        return Optional.of(held.open());
    }

    /** A new content has no earlier options to inherit. */
    private static OpenFile withDefaultOptions(OpenFile open) {
        var options = new HashMap<>(open.settings().options());
        options.replaceAll((_, value) -> value.isEmpty() ? FileOptions.AUTO : value);
        var settings = new ReadSettings(
                options,
                open.settings().masking(),
                open.settings().oldestCorrect(),
                open.settings().anew());
        return new OpenFile(
                open.owner(),
                open.id(),
                open.ordinal(),
                open.file(),
                open.path(),
                open.reader(),
                open.bytes(),
                open.head(),
                settings);
    }

    /** Adds a chunk to the group if it is all of the content that is held, and returns whether it did. */
    public boolean add(Append chunk, long chunkWeight) {
        Held line = held;
        if (line == null || chunk.end().isEmpty() || !line.open().file().equals(chunk.file())) {
            return false;
        }
        held = null;
        if (members.isEmpty()) {
            sinceNanos = System.nanoTime();
        }
        members.add(new Member(new WholeFile(line.open(), chunk), line.onFailure()));
        weight += Math.max(chunkWeight, MIN_WEIGHT);
        return true;
    }

    /** Stops holding a line whose content has turned out to be large or has failed, and returns it. */
    public Optional<OpenFile> release() {
        Optional<OpenFile> line = Optional.ofNullable(held).map(Held::open);
        held = null;
        return line;
    }

    /** Whether a line is held. */
    public boolean isHolding() {
        return held != null;
    }

    /** Whether the group should be committed now. */
    public boolean isDue() {
        return weight >= groupWeight || System.nanoTime() - sinceNanos >= MAX_WAIT_NANOS;
    }

    /** Whether no file is waiting. */
    public boolean isEmpty() {
        return members.isEmpty();
    }

    /** Removes the waiting files. */
    public List<Member> take() {
        List<Member> group = List.copyOf(members);
        members.clear();
        weight = 0;
        return group;
    }
}
