package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.timeline.entry.Entry;
import datapunk.lake.timeline.entry.Play;
import io.vertx.sqlclient.Row;
import java.time.ZoneId;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * What a source states of something that happened.
 *
 * @param entry the same in brief, with the time of this occurrence; 0 if it has none
 * @param stored the start under which the item is stored; empty for a file that has a time only through its sidecar
 * @param wholeDay whether it has no time of day
 */
record Told(Entry entry, OptionalLong stored, Details details, boolean wholeDay) {

    /** The item in a row with the columns of {@link ItemScan}, at its stored time. */
    static Told of(Row row) {
        String[] links = row.getArrayOfStrings(ItemScan.LINKS);
        OptionalLong stored = row.getOffsetDateTime(ItemScan.START) == null
                ? OptionalLong.empty()
                : OptionalLong.of(ItemScan.millis(row, ItemScan.START));
        ObservationKind kind = ObservationKind.of(row.getString(ItemScan.KIND)).orElseThrow();
        var entry = new Entry(
                row.getUUID(ItemScan.ID),
                row.getString(ItemScan.FEED).intern(),
                kind,
                stored.orElse(0),
                row.getOffsetDateTime(ItemScan.END) == null ? stored.orElse(0) : ItemScan.millis(row, ItemScan.END),
                Details.brief(row.getString(ItemScan.TITLE)),
                links == null || links.length == 0 ? "" : links[0]);
        Details details = Details.of(row, kind, new ItemId(stored.orElse(ItemId.NO_TIME), entry.id()));
        return new Told(entry, stored, details, kind != ObservationKind.MEDIA && details.isDateOnly());
    }

    /** The same as a play, if it is one. */
    Optional<Play> play() {
        return details.play().map(play -> new Play(entry, play.medium(), details.person(), play.scrobble()));
    }

    /** Whether it is a play of music, a podcast or an audiobook. */
    boolean isAudio() {
        return details.play().filter(play -> play.medium().isAudio()).isPresent();
    }

    /** The ID of the item at its stored time. */
    ItemId storedId() {
        return new ItemId(stored.orElse(ItemId.NO_TIME), entry.id());
    }

    /** Whether it has a time, of its own or from the user. */
    boolean hasTime() {
        return stored.isPresent() || details.isRetimed();
    }

    /** The ID of the item at its stored time, or at the time that the user has given it. */
    ItemId placedId() {
        return details.isRetimed() ? new ItemId(entry.start(), entry.id()) : storedId();
    }

    /** The same with other details. */
    Told with(Details other) {
        return new Told(entry, stored, other, wholeDay);
    }

    /** The same at another time, UTC milliseconds. */
    Told at(long start, long end, boolean isWholeDay) {
        var moved = new Entry(entry.id(), entry.source(), entry.kind(), start, end, entry.title(), entry.link());
        return new Told(moved, stored, details, isWholeDay);
    }

    /** The same with another ID and title. */
    Told named(UUID id, String title) {
        var named = new Entry(id, entry.source(), entry.kind(), entry.start(), entry.end(), title, entry.link());
        return new Told(named, stored, details, wholeDay);
    }

    /** The same with a wall-clock time converted. Only older readers left one that has a position unconverted. */
    Told converted(Whereabouts whereabouts) {
        if (!details.isWallClock() || !hasTime()) {
            return this;
        }
        if (wholeDay && entry.kind() == ObservationKind.PAYMENT) {
            // A booking day is that date for every viewer, wherever the user was.
            return convertedFrom(whereabouts.viewer());
        }
        return convertedFrom(whereabouts.zoneOf(entry.start(), details));
    }

    /** The same with a wall-clock time read in this zone. */
    Told convertedFrom(ZoneId zone) {
        return details.isWallClock()
                ? at(WallClock.toInstant(entry.start(), zone), WallClock.toInstant(entry.end(), zone), wholeDay)
                : this;
    }

    /** Number of characters in its texts. */
    int length() {
        return entry.title().length()
                + entry.link().length()
                + details.text().length()
                + details.person().length();
    }
}
