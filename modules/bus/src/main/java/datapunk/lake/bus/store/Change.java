package datapunk.lake.bus.store;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import java.util.Arrays;
import java.util.Set;

/** What a commit changed in one owner's lake, precise enough to invalidate only the answers that it affects. */
public final class Change implements BusMessage {
    /** Level of {@link #touches}: cells of about 2.4 km at the equator. */
    public static final int CELL_LEVEL = 14;
    /** The day of items without time. It lies in {@link Period#ALWAYS} and in no other period. */
    public static final int TIMELESS = Integer.MIN_VALUE;
    /** Every kind of observation. */
    public static final Set<ObservationKind> ALL_KINDS = Set.of(ObservationKind.values());

    /** {@link #extent} when everything may have changed: years 1 to 9999. */
    private static final Period EVERY_DAY = Period.days(-719_162, 2_932_897);

    private final Owner owner;
    private final long generation;
    private final boolean everything;
    private final boolean emptied;
    private final boolean erased;
    private final Set<ObservationKind> kinds;
    private final int[] days;
    private final long[] cells;
    private final Set<TimelineScope.Part> unchanged;

    private Change(
            Owner owner,
            long generation,
            boolean everything,
            boolean emptied,
            Set<ObservationKind> kinds,
            int[] days,
            long[] cells) {
        this.owner = owner;
        this.generation = generation;
        this.everything = everything;
        this.emptied = emptied;
        this.erased = false;
        this.kinds = Set.copyOf(kinds);
        this.days = days;
        this.cells = cells;
        this.unchanged = Set.of();
    }

    private Change(Change change, boolean erased, Set<TimelineScope.Part> unchanged) {
        this.owner = change.owner;
        this.generation = change.generation;
        this.everything = change.everything;
        this.emptied = change.emptied;
        this.erased = erased;
        this.kinds = change.kinds;
        this.days = change.days;
        this.cells = change.cells;
        this.unchanged = Set.copyOf(unchanged);
    }

    /** A change of observations whose kinds are unknown; see {@link #of(Owner, long, Set, int[], long[])}. */
    public static Change of(Owner owner, long generation, int[] days, long[] cells) {
        return of(owner, generation, ALL_KINDS, days, cells);
    }

    /**
     * A change of these days and cells.
     *
     * @param kinds of the observations that changed
     * @param days UTC days since the epoch whose fixes or items changed; {@link #TIMELESS} for what has no time
     * @param cells z-order codes of the level-14 cells (26-bit code shifted right by 24) in which the changed fixes lie
     */
    public static Change of(Owner owner, long generation, Set<ObservationKind> kinds, int[] days, long[] cells) {
        int[] d = days.clone();
        long[] c = cells.clone();
        Arrays.sort(d);
        Arrays.sort(c);
        return new Change(owner, generation, false, false, kinds, d, c);
    }

    /** A change whose content is unknown, for instance of a commit whose answer was lost. It affects every question. */
    public static Change everything(Owner owner, long generation) {
        return new Change(owner, generation, true, false, ALL_KINDS, new int[0], new long[0]);
    }

    /** The last observation was removed: nothing that was derived from this lake may be kept anywhere. */
    public static Change emptied(Owner owner, long generation) {
        return new Change(owner, generation, true, true, ALL_KINDS, new int[0], new long[0]);
    }

    /** The same change, as a permanent deletion or not. */
    public Change withErased(boolean isErased) {
        return new Change(this, isErased, unchanged);
    }

    /** The same change, of which it is known that it has left these parts and the timeline of other days alone. */
    public Change withUnchanged(Set<TimelineScope.Part> parts) {
        return new Change(this, erased, parts);
    }

    /** The parts of the timeline that are known to be the same as before. */
    public Set<TimelineScope.Part> unchanged() {
        return unchanged;
    }

    /** Whether data was deleted permanently, so that copies of earlier answers must be removed instead of left to expire. */
    public boolean isErased() {
        return erased;
    }

    /** Whether the lake holds no observation any more. */
    public boolean isEmptied() {
        return emptied;
    }

    /** Whether it is unknown what changed. */
    public boolean isEverything() {
        return everything;
    }

    /** The kinds of the observations that changed. */
    public Set<ObservationKind> kinds() {
        return kinds;
    }

    /** A copy of the days, ascending; empty when everything may have changed. */
    public int[] days() {
        return days.clone();
    }

    /** A copy of the cells, ascending; empty when everything may have changed. */
    public long[] cells() {
        return cells.clone();
    }

    /** Approximate size in memory, bytes. */
    public int bytes() {
        return 80 + 4 * days.length + 8 * cells.length;
    }

    /** Whose lake. */
    public Owner owner() {
        return owner;
    }

    /** The owner's generation after the commit. */
    public long generation() {
        return generation;
    }

    /** Whether the answer to a question may differ after this change. If in doubt, it says yes. */
    public boolean affects(Question question) {
        return owner.shard() == question.owner().shard() && (everything || touches(question));
    }

    private boolean touches(Question question) {
        Scope scope = question.scope();
        if (!touches(scope.period()) || !(scope.everywhere() || touches(scope.firstCell(), scope.lastCell()))) {
            return false;
        }
        for (ObservationKind kind : kinds) {
            if (scope.kinds().contains(kind) && touches(kind, question.timelineScope())) {
                return true;
            }
        }
        return false;
    }

    private boolean touches(ObservationKind kind, TimelineScope read) {
        return switch (kind) {
            case FIX -> touches(read.period());
            case STAY, MOVE -> touches(read.period()) || !unchanged.contains(read.part());
            default -> true;
        };
    }

    /** Whether any changed day lies in the period. */
    public boolean touches(Period period) {
        return everything || any(days, period.firstDay(), period.endDay());
    }

    private static boolean any(int[] sorted, int from, int end) {
        int at = Arrays.binarySearch(sorted, from);
        int first = at < 0 ? -at - 1 : at;
        return first < sorted.length && sorted[first] < end;
    }

    /** Whether any changed cell lies in this range of level-14 z-order codes, both ends included. */
    public boolean touches(long firstCell, long lastCell) {
        int at = Arrays.binarySearch(cells, firstCell);
        int first = at < 0 ? -at - 1 : at;
        return everything || first < cells.length && cells[first] <= lastCell;
    }

    /** First to last changed day; an empty period when only items without time changed. */
    public Period extent() {
        if (everything) {
            return EVERY_DAY;
        }
        int first = 0;
        while (first < days.length && days[first] == TIMELESS) {
            first++;
        }
        return first == days.length ? new Period(0, 0) : Period.days(days[first], days[days.length - 1] + 1);
    }
}
