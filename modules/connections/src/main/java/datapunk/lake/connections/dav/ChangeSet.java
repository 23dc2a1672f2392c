package datapunk.lake.connections.dav;

import datapunk.lake.bus.connections.FolderCount;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.connections.source.SyncTarget;
import datapunk.lake.connections.source.SyncTarget.NamedFile;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.hash.Hash64;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects what has changed since the last sync into one import. Each part has a cursor {@code part:SERIES/OCCURRENCE}. */
final class ChangeSet {
    private static final String PREFIX = "part:";

    private final SyncTarget target;
    private final FeedUids uids;
    private final Instant now = Instant.now();
    private final Map<String, PartCursor> known = new HashMap<>();
    private final Map<PartWriter, Map<String, PartCursor>> written = new LinkedHashMap<>();

    /** The cursors that change without an import. */
    private final Map<String, PartCursor> marked = new HashMap<>();

    private @Nullable PartWriter writer;
    private String name = "";
    private int added;
    private boolean lacksOriginal;

    ChangeSet(SyncTarget target) {
        this.target = target;
        this.uids = new FeedUids(target);
        target.readCursors(PREFIX)
                .forEach((key, value) -> known.put(key.substring(PREFIX.length()), PartCursor.parse(value)));
    }

    /** Each collection needs its own file, because the lake shows all appointments that share a UID within a file. */
    void startFile(String collection) {
        name = collection;
        writer = null;
    }

    /** Adds the news in a resource, and returns the keys of all its parts. */
    Set<String> addResource(Path file) throws IOException {
        Map<String, Part> parts = readParts(file);
        writeChanged(file, parts, (_, _) -> UnaryOperator.identity());
        return parts.keySet();
    }

    /** Adds the news in a whole calendar, and returns the number of its parts. */
    int addFeed(Path file) throws IOException {
        Map<String, Part> parts = readParts(file);
        // Some feeds invent UIDs for every request, so a new part takes the key of a vanished one with its content.
        Map<String, Deque<String>> vanished = new HashMap<>();
        known.forEach((key, stored) -> {
            if (!parts.containsKey(key)) {
                Deque<String> same = vanished.computeIfAbsent(stored.sentContent(), _ -> new ArrayDeque<>(1));
                // Of two equal appointments, the one that had already vanished is the last to be taken.
                if (stored.isListed()) {
                    same.addFirst(key);
                } else {
                    same.addLast(key);
                }
            }
        });
        Map<String, Part> matched = new LinkedHashMap<>();
        Map<String, PartCursor> renamed = new HashMap<>();
        parts.forEach((key, part) -> {
            Deque<String> same = vanished.get(part.revision().content());
            if (known.containsKey(key) || same == null || same.isEmpty()) {
                matched.put(key, part);
            } else {
                String earlier = same.removeFirst();
                matched.put(earlier, part);
                renamed.put(earlier, Objects.requireNonNull(known.get(earlier)));
            }
        });
        uids.restore(matched, renamed);
        writeChanged(file, matched, (key, part) -> text -> uids.applyUid(key, part, text));
        cancel(vanished.values().stream().flatMap(Deque::stream).toList(), Set.of(), matched.keySet());
        return parts.size();
    }

    private Map<String, Part> readParts(Path file) throws IOException {
        List<Part> parts = PartReader.read(file, _ -> true);
        Map<String, Integer> uses = new HashMap<>();
        Map<String, Long> exceptions = new HashMap<>();
        for (Part part : parts) {
            uses.merge(part.series() + "/" + part.occurrence(), 1, Integer::sum);
            if (!part.occurrence().isEmpty()) {
                exceptions.merge(part.series(), Hash64.of(part.occurrence()), Long::sum);
            }
        }
        Map<String, Part> byKey = new LinkedHashMap<>();
        for (Part part : parts) {
            String key = part.series() + "/" + part.occurrence();
            Revision own = part.revision();
            // The lake drops a changed occurrence only if a new version of its series comes without it.
            long others = part.occurrence().isEmpty() ? exceptions.getOrDefault(part.series(), 0L) : 0;
            String context = name.isEmpty() || part.isCard() ? "" : name + own.sequence();
            Revision revision = own.withContent(Part.hash(own.content() + others + context));
            byKey.put(
                    uses.getOrDefault(key, 0) > 1 ? key + "+" + own.content() : key,
                    new Part(part.series(), part.occurrence(), revision, part.range(), part.header(), part.uid()));
        }
        return byKey;
    }

    /** A series is always written with all its changed occurrences. */
    private void writeChanged(Path file, Map<String, Part> parts, BiFunction<String, Part, UnaryOperator<String>> edits)
            throws IOException {
        Set<String> changed = new HashSet<>();
        parts.forEach((key, part) -> {
            PartCursor stored = known.get(key);
            if (stored == null) {
                Part.checkCount(known.size() + ++added);
            }
            if (stored == null
                    || stored.epoch() != target.epoch()
                    || !stored.revision().content().equals(part.revision().content())) {
                changed.add(part.series());
            } else if (!stored.isListed()) {
                marked.put(key, stored.withListed(true));
            }
        });
        try (var source = new RandomAccessFile(file.toFile(), "r")) {
            for (var entry : parts.entrySet()) {
                Part part = entry.getValue();
                if (changed.contains(part.series())) {
                    write(entry.getKey(), part, source, part.revision(), edits.apply(entry.getKey(), part));
                }
            }
        }
    }

    private void write(String key, Part part, RandomAccessFile source, Revision own, UnaryOperator<String> edit)
            throws IOException {
        if (writer == null) {
            writer = new PartWriter(target.createFile(), name);
        }
        PartCursor earlier = known.get(key);
        Revision revision = earlier == null ? own : own.placeAfter(earlier.revision(), now.getEpochSecond());
        long position = writer.write(part, source, revision, edit);
        written.computeIfAbsent(writer, _ -> new HashMap<>())
                .put(key, new PartCursor(target.epoch(), revision, true, part.isCard() ? -1 : position, ""));
    }

    /**
     * Calls off what is still to come of vanished appointments, and the whole of those that are known to be deleted.
     * Tasks, notes and cards stay as they are.
     */
    void cancel(Collection<String> vanished, Set<String> deleted, Set<String> present) throws IOException {
        // If appointments share a UID, a change cannot be told from a deletion, so none of them is cancelled.
        Set<String> remaining =
                present.stream().map(key -> key.split("\\+", 2)[0]).collect(Collectors.toSet());
        var originals = new Originals(target);
        for (String key : vanished) {
            PartCursor stored = known.get(key);
            if (stored == null || stored.position() < 0 || !stored.isListed()) {
                continue;
            }
            if (remaining.contains(key.split("\\+", 2)[0])
                    || remaining.contains(key.substring(0, key.indexOf('/') + 1))) {
                marked.put(key, stored.withdraw());
            } else {
                marked.put(key, stored.withListed(false));
                originals.add(key, stored);
            }
        }
        if (!name.isEmpty()) {
            startFile("");
        }
        Set<String> series = new HashSet<>();
        lacksOriginal = !originals.read((key, part, source) -> {
            PartCursor stored = Objects.requireNonNull(known.get(key));
            String place = part.series() + stored.original();
            Optional<UnaryOperator<String>> edit = findEdit(part, source, deleted.contains(key));
            if (edit.isPresent() && part.occurrence().isEmpty()) {
                series.add(place);
            }
            // A changed occurrence would disappear if the new version of its series came without it.
            if (edit.isPresent() || (!part.occurrence().isEmpty() && series.contains(place))) {
                Revision withdrawn =
                        part.revision().withContent(stored.withdraw().revision().content());
                write(key, part, source, withdrawn, edit.orElse(UnaryOperator.identity()));
            }
        });
    }

    private Optional<UnaryOperator<String>> findEdit(Part part, RandomAccessFile source, boolean isDeleted)
            throws IOException {
        return target
                .parse(part.readHeader(source) + part.range().read(source), PartReader::readItems)
                .orElse(List.of())
                .stream()
                .filter(item -> item.kind() == ObservationKind.EVENT)
                .findFirst()
                .flatMap(item -> isDeleted ? Optional.of(Cancellation.WHOLE) : new Cancellation(item, now).findEdit());
    }

    /** Imports the news, if there are any, saves their cursors with the given ones, and then reports the counts. */
    void commit(Map<String, String> cursors, List<FolderCount> counts) throws IOException {
        known.clear();
        cursors.putAll(uids.listChanges());
        marked.forEach((key, stored) -> cursors.put(PREFIX + key, stored.format()));
        List<NamedFile> files = new ArrayList<>();
        for (PartWriter file : written.keySet()) {
            files.add(file.finish());
        }
        if (files.isEmpty()) {
            target.saveCursors(cursors);
        } else {
            target.importFiles(files, keys -> {
                Iterator<String> originals = keys.iterator();
                for (Map<String, PartCursor> parts : written.values()) {
                    String original = originals.next();
                    parts.forEach((key, stored) -> cursors.put(
                            PREFIX + key, stored.withOriginal(original).format()));
                }
                return cursors;
            });
        }
        target.reportCounts(counts);
        if (lacksOriginal) {
            throw SyncFailure.SYNC_NOT_STORED.because(
                    "An appointment is gone from the server, but was not marked as cancelled, because the file of an earlier sync has been deleted. Everything else was synced.");
        }
    }
}
