package datapunk.lake.formats;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A visitor that keeps everything for tests. */
public final class RecordingVisitor implements ContentVisitor {
    private static final FileWalker WALK = new FileWalker(FormatReaders.standard());
    public final List<ContentInfo> items = new ArrayList<>();
    public final Map<String, Outcome> outcomes = new LinkedHashMap<>();
    public final Map<String, CollectingSink> sinks = new LinkedHashMap<>();
    public final List<Long> progress = new ArrayList<>();
    private final Predicate<ContentInfo> wanted;
    public int leftCount;
    private ExportFiles export = ExportFiles.NONE;

    /** Accepts all contents. */
    public RecordingVisitor() {
        this(info -> true);
    }

    /** Accepts only these contents. */
    public RecordingVisitor(Predicate<ContentInfo> wanted) {
        this.wanted = wanted;
    }

    /** Reads a file. */
    public static RecordingVisitor of(Path file) {
        return new RecordingVisitor().walk(WALK, file);
    }

    /** Reads these bytes as a file with the name {@code in.bin}. */
    public static RecordingVisitor of(byte[] bytes) {
        return new RecordingVisitor().walk(WALK, bytes);
    }

    /** Reads these bytes into this visitor. */
    public RecordingVisitor walk(FileWalker walker, byte[] bytes) {
        try {
            Path file = Files.createTempFile("lake-walk", ".bin");
            try {
                Files.write(file, bytes);
                return walk(walker, file);
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads this file into this visitor. */
    public RecordingVisitor walk(FileWalker walker, Path file) {
        try {
            export = new ExportFiles(() -> Map.of("in.zip", file), () -> {});
            walker.walk(file, "in.bin", this);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The only content whose path ends like this. */
    public ContentInfo item(String end) {
        return items.stream().filter(i -> i.path().endsWith(end)).findFirst().orElseThrow();
    }

    /** The outcome of the content whose path ends like this. */
    public Outcome outcome(String end) {
        return outcomes.get(item(end).path());
    }

    /** The records of all contents together. */
    public CollectingSink all() {
        var all = new CollectingSink();
        for (CollectingSink one : sinks.values()) {
            all.records.addAll(one.records);
            all.rejects.addAll(one.rejects);
            all.partial.addAll(one.partial);
            all.assumptions.addAll(one.assumptions);
            one.elements.forEach(all::count);
        }
        return all;
    }

    @Override
    public Optional<Sink> enter(ContentInfo info) {
        items.add(info);
        if (!wanted.test(info)) {
            return Optional.empty();
        }
        var sink = new CollectingSink();
        sinks.put(info.path(), sink);
        return Optional.of(sink);
    }

    @Override
    public void read(ContentInfo info, FormatReader reader, Content file, Sink sink) throws IOException {
        reader.read(file.within(export), sink);
    }

    @Override
    public void leave(ContentInfo info, Outcome outcome) {
        if (!items.contains(info)) {
            throw new AssertionError("left but never entered: " + info);
        }
        leftCount++;
        outcomes.put(info.path(), outcome);
    }

    @Override
    public void progress(long bytes) {
        progress.add(bytes);
    }
}
