package datapunk.lake.store.day;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.TimelineScope;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Span;
import datapunk.lake.store.index.LongList;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects what a transaction changes, for {@link Change}. */
public final class ChangeBuilder {
    /** Longer intervals are not listed day by day; only one interval around all of them is remembered. */
    private static final int MAX_LISTED_DAYS = 400;

    /** Most days that are listed, 89 years; with more, the change counts as a change of everything. */
    static final int MAX_DAYS = 1 << 15;

    /** Largest number of cells that is listed; with more, the change counts as a change of everything. */
    private static final int MAX_CELLS = 1 << 16;

    private final Set<ObservationKind> kinds = EnumSet.noneOf(ObservationKind.class);
    private final TreeSet<Integer> days = new TreeSet<>();
    private final LongList cells = new LongList();
    private final Map<Long, TreeSet<Integer>> streams = new TreeMap<>();
    private final Set<Integer> photoDays = new TreeSet<>();
    private final Set<TimelineScope.Part> untouched = EnumSet.allOf(TimelineScope.Part.class);
    private int firstOfLong = Integer.MAX_VALUE;
    private int lastOfLong = Integer.MIN_VALUE;
    private int cellLimit = 1 << 14;
    private boolean everything;
    private boolean erased;
    private boolean isComplete;

    /** Marks the change as a permanent deletion; see {@link Change#isErased}. */
    public void erase() {
        erased = true;
    }

    /** Adds a day of a stream. */
    public void day(Stream stream, int day) {
        kinds.add(stream.kind());
        day(day);
        streams.computeIfAbsent(stream.id(), s -> new TreeSet<>()).add(day);
    }

    /** The days that changed, by stream. */
    public Map<Long, TreeSet<Integer>> streams() {
        return streams;
    }

    /** The UTC days whose rows in the table of photos changed. The caller adds to it. */
    public Set<Integer> photoDays() {
        return photoDays;
    }

    private void day(int day) {
        if (days.size() < MAX_DAYS) {
            days.add(day);
        } else {
            everything |= !days.contains(day);
        }
    }

    /** Adds what was derived from observations of all these days, both ends included, and is shown like these kinds. */
    public void derived(Set<ObservationKind> shownLike, int first, int last) {
        kinds.addAll(shownLike);
        days(first, last);
    }

    /** Adds a part of the timeline that has changed. */
    public void part(TimelineScope.Part part) {
        untouched.remove(part);
    }

    /** Declares that the timeline has changed only on the added days and in the added parts. */
    public void completeTimeline() {
        isComplete = true;
    }

    /** All days of an interval, both ends included. */
    public void days(int first, int last) {
        if (last - (long) first > MAX_LISTED_DAYS) {
            firstOfLong = Math.min(firstOfLong, first);
            lastOfLong = Math.max(lastOfLong, last);
            return;
        }
        addAll(first, last);
    }

    private void addAll(long first, long last) {
        for (long day = first; day <= last && !everything; day++) {
            day((int) day);
        }
    }

    /** Adds the days of a span. */
    public void span(Span span) {
        if (span.start().isEmpty()) {
            day(Change.TIMELESS);
            return;
        }
        int first = dayOf(span.start().getAsLong());
        int last = span.end().isEmpty() ? first : dayOf(span.end().getAsLong() - 1);
        days(first, Math.max(first, last));
    }

    /** The UTC day of an instant; impossible instants give the first or last day that a period can have. */
    private static int dayOf(long millis) {
        return Math.clamp(Math.floorDiv(millis, Fix.DAY), Integer.MIN_VALUE + 1, Integer.MAX_VALUE - 1);
    }

    /** Adds a changed fix. @param code its cell at the finest level */
    public void cell(long code) {
        long cell = ZOrder.parent(code, Change.CELL_LEVEL);
        if (cells.size() == 0 || cells.get(cells.size() - 1) != cell) {
            cells.add(cell);
        }
        if (cells.size() > cellLimit) {
            cellLimit = Math.max(cellLimit, 2 * cells.distinct().size());
        }
    }

    /** Whether anything was added. */
    public boolean hasChanges() {
        return !days.isEmpty() || firstOfLong <= lastOfLong;
    }

    /** The change. */
    public Change build(Owner owner, long generation) {
        return extent(owner, generation).withErased(erased).withUnchanged(isComplete ? untouched : Set.of());
    }

    private Change extent(Owner owner, long generation) {
        addAll(firstOfLong, lastOfLong);
        LongList distinct = cells.distinct();
        if (everything || distinct.size() > MAX_CELLS) {
            return Change.everything(owner, generation);
        }
        int[] sorted = days.stream().mapToInt(Integer::intValue).toArray();
        return Change.of(owner, generation, kinds.isEmpty() ? Change.ALL_KINDS : kinds, sorted, distinct.toArray());
    }
}
