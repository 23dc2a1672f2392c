package datapunk.lake.store.day;

import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.media.TakeoutAlbums;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A time of which the person has deleted for good where they were.
 *
 * @param start UTC milliseconds
 * @param end UTC milliseconds
 * @param zone where the person was, if that is known
 */
public record DeletedTime(long start, long end, Optional<ZoneId> zone) {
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

    /** A period that begins less than a day after a trip still has its first day. The same holds for the end. */
    private static final long TRIP_MARGIN = 23 * 3_600_000L;

    private static final Pattern WALL_CLOCK = Pattern.compile("\"(?:utcAssumed|floating)\": ?true");

    /** A time in an unknown zone. */
    public DeletedTime(long start, long end) {
        this(start, end, Optional.empty());
    }

    /**
     * Whether the observations of a kind and feed say where somebody was. Trackers also report that they have entered a
     * region, and may name one in their state.
     */
    public static boolean concerns(ObservationKind kind, String feed) {
        return switch (kind) {
            case APP_USE -> Feed.isLive(feed) || feed.equals("owntracks");
            case DEVICE_STATE -> Feed.isLive(feed) || feed.equals("owntracks") || feed.equals("overland");
            case MEMORY -> !TakeoutAlbums.isAlbum(kind, feed);
            default -> KINDS.contains(kind);
        };
    }

    /** Whether an instant lies in it. */
    public boolean contains(long instant) {
        return instant >= start && instant < end;
    }

    /** Whether an item of a kind that it {@link #concerns} goes with it. A trip must lose its first and its last day. */
    public boolean takes(ObservationKind kind, Span span) {
        if (kind != ObservationKind.MEMORY
                || span.start().isEmpty()
                || span.end().isEmpty()) {
            return takes(span);
        }
        long from = span.start().getAsLong();
        long to = span.end().getAsLong();
        long margin = Math.min(TRIP_MARGIN, (to - from) / 2);
        return start <= from + margin && end > to - margin && end - start >= margin;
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

    /**
     * Whether an item goes with it. A time without a zone is compared with the local clock. Except in chats, it also
     * counts as if it were UTC, so that a later import restores no location that an earlier release has deleted.
     */
    public boolean takes(Item item) {
        boolean asStored = takes(item.span());
        boolean onClock = onLocalClock().takes(item.span());
        if (asStored == onClock || !WALL_CLOCK.matcher(item.attributes()).find()) {
            return asStored;
        }
        return onClock || !item.kind().isInConversation();
    }

    /** This time together with what the local clock showed during it. */
    DeletedTime withLocalClock() {
        DeletedTime local = onLocalClock();
        return new DeletedTime(Math.min(start, local.start), Math.max(end, local.end));
    }

    private DeletedTime onLocalClock() {
        return new DeletedTime(start + offsetAt(start), end + offsetAt(end - 1));
    }

    private long offsetAt(long time) {
        return zone.map(known -> 1000L
                        * known.getRules().getOffset(Instant.ofEpochMilli(time)).getTotalSeconds())
                .orElse(0L);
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
