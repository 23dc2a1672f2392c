package datapunk.lake.store.query.scan;

import datapunk.lake.store.block.BlockRows;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Merges the fixes of several streams in the order of time, stream and row, with one block of each stream in memory. */
public final class TimeOrder {
    private static final int READ_AHEAD = BlockRows.MAX_UNSPLIT;

    /** Receives fixes in order. */
    public interface Visitor {
        /** One fix. @return whether more are wanted */
        boolean fix(DayFixes of, int row);
    }

    private final LakeSnapshot snapshot;
    private final Optional<Long> asOf;

    /** In about the order in which they are needed. */
    private final Set<StoredPart> unread;

    private final Map<StoredPart, DayFixes> readAhead = new HashMap<>();

    private TimeOrder(LakeSnapshot snapshot, List<StoredPart> parts, Optional<Long> asOf) {
        this.snapshot = snapshot;
        this.asOf = asOf;
        this.unread = parts.stream()
                .sorted(Comparator.comparingInt((StoredPart part) -> part.key().day())
                        .thenComparingInt(StoredPart::part))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /**
     * Visits the fixes of these blocks, and returns whether the visitor wants more.
     *
     * @param asOf see {@link BlockScan#shown}
     */
    public static boolean each(LakeSnapshot snapshot, List<StoredPart> parts, Optional<Long> asOf, Visitor visitor) {
        var order = new TimeOrder(snapshot, parts, asOf);
        Map<Integer, Map<Long, Deque<StoredPart>>> days = new TreeMap<>();
        for (StoredPart part : parts) {
            days.computeIfAbsent(part.key().day(), _ -> new TreeMap<>())
                    .computeIfAbsent(part.key().stream(), _ -> new ArrayDeque<>())
                    .add(part);
        }
        return days.values().stream().allMatch(streams -> order.visitDay(streams.values(), visitor));
    }

    /** The next fix of a stream, and the blocks after its own. */
    private static final class Position implements Comparable<Position> {
        private final DayFixes block;
        private final Deque<StoredPart> later;
        private int row;

        Position(DayFixes block, Deque<StoredPart> later) {
            this.block = block;
            this.later = later;
        }

        @Override
        public int compareTo(Position other) {
            int order =
                    Long.compare(block.table().time(row), other.block.table().time(other.row));
            return order != 0 ? order : Long.compare(block.key().stream(), other.block.key().stream());
        }
    }

    private boolean visitDay(Iterable<Deque<StoredPart>> streams, Visitor visitor) {
        var positions = new PriorityQueue<Position>();
        streams.forEach(parts -> advance(parts, positions));
        while (!positions.isEmpty()) {
            Position next = positions.remove();
            if (!visitor.fix(next.block, next.row++)) {
                return false;
            }
            if (next.row < next.block.table().size()) {
                positions.add(next);
            } else {
                advance(next.later, positions);
            }
        }
        return true;
    }

    /** Adds the position at the start of the next block that shows any fix. */
    private void advance(Deque<StoredPart> parts, PriorityQueue<Position> positions) {
        while (!parts.isEmpty()) {
            DayFixes block = take(parts.remove());
            if (block.table().size() > 0) {
                positions.add(new Position(block, parts));
                return;
            }
        }
    }

    private DayFixes take(StoredPart wanted) {
        if (unread.remove(wanted)) {
            List<StoredPart> portion = new ArrayList<>(List.of(wanted));
            long weight = wanted.weight()
                    + readAhead.keySet().stream().mapToLong(StoredPart::weight).sum();
            for (var next = unread.iterator(); weight < READ_AHEAD && next.hasNext(); next.remove()) {
                portion.add(next.next());
                weight += portion.getLast().weight();
            }
            List<DayFixes> blocks = BlockScan.shown(snapshot, portion, asOf);
            for (int i = 0; i < portion.size(); i++) {
                readAhead.put(portion.get(i), blocks.get(i));
            }
        }
        return Objects.requireNonNull(readAhead.remove(wanted));
    }
}
