package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.media.TakeoutName;
import datapunk.lake.timeline.life.Position;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A photo, video or sound file with its sidecar and copies.
 *
 * @param parts its items at their stored times; the one whose time counts is first. If the user has corrected its time,
 *     that item is listed at this time too, before all others
 * @param file the one to show; empty if only a sidecar was imported
 * @param isShown see {@link PhotoGroup#isShown}
 * @param sharedItems see {@link PhotoGroup#sharedItems}
 */
public record Photo(
        List<ItemId> parts,
        String title,
        Optional<MediaFile> file,
        Capture capture,
        boolean isShown,
        List<ItemId> sharedItems,
        Filing filing) {
    private static final Set<String> DEVELOPED =
            Set.of("image/jpeg", "image/png", "image/webp", "image/gif", "image/heic", "image/heif", "image/avif");

    /**
     * When and where it was taken, according to its items alone.
     *
     * @param time milliseconds, or {@link ItemId#NO_TIME}
     * @param isWallClock whether the time is what a clock showed, not UTC
     * @param forbidsInference whether its position was deleted, or its time of day is unknown
     */
    public record Capture(
            long time,
            boolean isWallClock,
            Optional<Position> position,
            boolean forbidsInference,
            Optional<ZoneId> recordedZone) {}

    /** The folders that it was found in, which may be albums, and whether it is a favourite in its export. */
    public record Filing(List<String> folders, boolean isFavourite) {}

    /** The photo that consists of these items, which are at their stored times. */
    static Photo of(PhotoGroup group) {
        List<Told> items = group.items();
        Told first = items.getFirst();
        long stored = first.placedId().time();
        boolean isWallClock = first.details().isWallClock() && first.hasTime();
        Optional<ZoneId> zone = isWallClock ? first.details().zoneOfPoint() : Optional.empty();
        boolean isDeleted = items.stream().anyMatch(item -> item.details().isPositionDeleted());
        var capture = new Capture(
                zone.map(known -> WallClock.toInstant(stored, known)).orElse(stored),
                isWallClock && zone.isEmpty(),
                items.stream()
                        .filter(_ -> !isDeleted)
                        .flatMap(item -> item.details().position().stream())
                        .findFirst(),
                isDeleted || first.details().isDateOnly(),
                items.stream()
                        .flatMap(item -> item.details().recordedZone().stream())
                        .findFirst());
        return new Photo(
                Stream.concat(Stream.of(first.placedId()), items.stream().map(Told::storedId))
                        .distinct()
                        .toList(),
                first.entry().title(),
                file(items),
                capture,
                group.isShown(),
                group.sharedItems(),
                group.filing());
    }

    /** The file to show: a still before a video or raw file, the original before an edited copy, a local one first. */
    static Optional<MediaFile> file(List<Told> items) {
        return items.stream()
                .filter(item -> item.details().file().isPresent())
                .min(Comparator.comparingInt(Photo::rank)
                        .thenComparing(
                                item -> TakeoutName.of(item.entry().title()).isEdited())
                        .thenComparing(item -> item.entry().source().equals(Photos.IMMICH)))
                .flatMap(item -> item.details().file());
    }

    static int rank(Told item) {
        String type = item.details().file().orElseThrow().type();
        if (DEVELOPED.contains(type)) {
            return 0;
        }
        return type.startsWith("image/") ? 1 : 2;
    }
}
