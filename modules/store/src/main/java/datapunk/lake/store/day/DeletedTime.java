package datapunk.lake.store.day;

import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A time of which the person has deleted for good where they were.
 *
 * @param start UTC milliseconds
 * @param end UTC milliseconds
 */
public record DeletedTime(long start, long end) {
    /** Observations that say where somebody was. */
    public static final Set<ObservationKind> KINDS = EnumSet.of(
            ObservationKind.FIX,
            ObservationKind.STAY,
            ObservationKind.MOVE,
            ObservationKind.PATH,
            ObservationKind.ACTIVITY_SAMPLE,
            ObservationKind.WORKOUT);

    /** What ends so shortly after the beginning, or begins so shortly before the end, is another stay or way. */
    private static final long NEIGHBOUR = 300_000;

    /**
     * Whether the observations of a kind and feed say where somebody was. Trackers also report that they have entered a
     * region, and may name one in their state.
     */
    public static boolean concerns(ObservationKind kind, String feed) {
        return switch (kind) {
            case APP_USE -> Feed.isLive(feed) || feed.equals("owntracks");
            case DEVICE_STATE -> Feed.isLive(feed) || feed.equals("owntracks") || feed.equals("overland");
            default -> KINDS.contains(kind);
        };
    }

    /** Whether an instant lies in it. */
    public boolean contains(long instant) {
        return instant >= start && instant < end;
    }

    /** Whether an item goes with it: one that reaches into it, unless it is a neighbour and does so by minutes only. */
    public boolean takes(Span span) {
        if (span.start().isEmpty()) {
            return false;
        }
        long from = span.start().getAsLong();
        long to = span.end().orElse(from);
        long common = Math.min(to, end) - Math.max(from, start);
        return to <= from ? contains(from) : common > NEIGHBOUR || common > 0 && 2 * common >= to - from;
    }

    /** The same time in parts of so many days at most. */
    public List<DeletedTime> parts(int days) {
        List<DeletedTime> parts = new ArrayList<>();
        for (long from = start; from < end; from += days * Fix.DAY) {
            parts.add(new DeletedTime(from, Math.min(end, from + days * Fix.DAY)));
        }
        return parts;
    }
}
