package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.geo.WallClock;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * The user's corrections of the times and positions of photos. Each names one item of its photo.
 * A chat file without a time of day first gets the time of its message.
 */
final class PhotoEdits {
    /** @param clock the corrected wall-clock time in milliseconds, or else the position is corrected */
    private record Edit(int order, ItemId item, OptionalLong clock, double lon, double lat) {
        /** A file is known by its content. Sidecars without an address share their ID, and differ by their time. */
        boolean names(Told told) {
            return told.details().file().isPresent() || told.storedId().equals(item);
        }
    }

    private record Sent(long time, boolean isWallClock) {}

    private final Map<ItemId, Sent> sent = new HashMap<>();
    private final Map<UUID, List<Edit>> byItem = new HashMap<>();

    /** Reads all of an account. */
    PhotoEdits(RowSource source) {
        int order = 0;
        for (Row row : source.rows("entry_photo_edits")) {
            Long clock = row.getLong(2);
            var item = new ItemId(row.getLong(0), row.getUUID(1));
            byItem.computeIfAbsent(item.item(), _ -> new ArrayList<>(1))
                    .add(new Edit(
                            order++,
                            item,
                            clock == null ? OptionalLong.empty() : OptionalLong.of(clock),
                            row.getDouble(3),
                            row.getDouble(4)));
        }
    }

    /** Reads when the chat files among these items were sent. */
    void loadSentTimes(RowSource source, Collection<StoredMedia> items) {
        UUID[] ids = items.stream()
                .map(StoredMedia::shown)
                .filter(PhotoEdits::lacksTimeOfDay)
                .map(told -> told.entry().id())
                .toArray(UUID[]::new);
        if (ids.length > 0) {
            for (Row row : source.rows("entry_media_sent_times", (Object) ids)) {
                sent.put(new ItemId(row.getLong(0), row.getUUID(1)), new Sent(row.getLong(2), row.getBoolean(3)));
            }
        }
    }

    private static boolean lacksTimeOfDay(Told told) {
        return told.stored().isEmpty()
                || (told.details().hasWeakTime() && told.details().isDateOnly());
    }

    boolean isEmpty() {
        return byItem.isEmpty() && sent.isEmpty();
    }

    /** The items whose photos may have been moved into a period. */
    List<ItemId> retimedInto(Period period) {
        return byItem.values().stream()
                .flatMap(List::stream)
                .filter(edit -> edit.clock().stream().anyMatch(period::contains))
                .map(Edit::item)
                .toList();
    }

    /** Applies the newest corrections to the items of a photo. A photo that is then in a deleted period has no position. */
    List<Told> apply(List<Told> items, LongPredicate isDeleted) {
        List<Edit> edits = items.stream()
                .flatMap(told -> byItem.getOrDefault(told.entry().id(), List.of()).stream()
                        .filter(edit -> edit.names(told)))
                .sorted(Comparator.comparingInt(Edit::order).reversed())
                .toList();
        Told original = items.getFirst();
        Optional<Sent> message = lacksTimeOfDay(original) && !original.details().isRetimed()
                ? items.stream()
                        .flatMap(told -> Stream.ofNullable(sent.get(told.storedId())))
                        .min(Comparator.comparingLong(Sent::time))
                : Optional.empty();
        if (edits.isEmpty() && message.isEmpty()) {
            return items;
        }
        List<Told> edited = new ArrayList<>(items);
        message.ifPresent(at -> edited.set(
                0,
                original.at(at.time(), at.time(), false).with(original.details().sent(at.isWallClock()))));
        edits.stream()
                .filter(edit -> edit.clock().isEmpty())
                .findFirst()
                .ifPresent(move ->
                        edited.replaceAll(told -> told.with(told.details().movedTo(move.lon(), move.lat()))));
        edits.stream()
                .flatMapToLong(edit -> edit.clock().stream())
                .findFirst()
                .ifPresent(clock -> retime(edited, clock));
        Told first = edited.getFirst();
        if (first.hasTime() && isDeleted.test(instant(first))) {
            edited.set(0, first.with(first.details().withoutPosition()));
        }
        return edited;
    }

    /** The clock is read in the zone of the photo's position, whichever item has it. */
    private static void retime(List<Told> items, long clock) {
        Told first = items.getFirst();
        Details located = first.details().with(items.stream().map(Told::details).toList());
        items.replaceAll(told -> told.with(told.details().retimed(false)));
        items.set(0, first.at(clock, clock, false).with(located.retimed(true)));
    }

    private static long instant(Told told) {
        long time = told.entry().start();
        return told.details()
                .zoneOfPoint()
                .filter(_ -> told.details().isWallClock())
                .map(zone -> WallClock.toInstant(time, zone))
                .orElse(time);
    }
}
