package datapunk.lake.connections.dav;

import datapunk.lake.connections.source.SyncTarget;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads parts back from the kept files of earlier syncs. */
final class Originals {
    private final SyncTarget target;
    private final Map<String, Map<Long, String>> keysByOriginal = new HashMap<>();

    /** Receives a part with its key and its file. A series comes before its changed occurrences. */
    interface Visitor {
        void visit(String key, Part part, RandomAccessFile source) throws IOException;
    }

    Originals(SyncTarget target) {
        this.target = target;
    }

    /** Asks for a part. */
    void add(String key, PartCursor cursor) {
        keysByOriginal.computeIfAbsent(cursor.original(), _ -> new HashMap<>()).put(cursor.position(), key);
    }

    /** Visits the parts that were asked for, and returns whether all their files are still there. */
    boolean read(Visitor visitor) throws IOException {
        boolean isComplete = true;
        Path copy = target.createFile();
        for (var entry : keysByOriginal.entrySet()) {
            Optional<InputStream> original = target.openOriginal(entry.getKey());
            isComplete &= original.isPresent();
            if (original.isPresent()) {
                try (InputStream in = original.get();
                        OutputStream out = Files.newOutputStream(copy)) {
                    in.transferTo(out);
                }
                visitAll(copy, entry.getValue(), visitor);
            }
        }
        return isComplete;
    }

    private static void visitAll(Path file, Map<Long, String> keys, Visitor visitor) throws IOException {
        List<Part> parts = PartReader.read(file, keys::containsKey);
        parts.sort(Comparator.comparing(Part::occurrence));
        try (var source = new RandomAccessFile(file.toFile(), "r")) {
            for (Part part : parts) {
                visitor.visit(Objects.requireNonNull(keys.get(part.range().from())), part, source);
            }
        }
    }
}
