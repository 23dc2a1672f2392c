package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.media.ICloudPhotos;
import datapunk.lake.model.media.TakeoutAlbums;
import datapunk.lake.store.query.entry.StoredMedia.Copy;
import datapunk.lake.timeline.entry.MediaItem;
import datapunk.lake.timeline.entry.PhotoMatcher;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns files and sidecars into photos, and decides what each photo shows. */
final class PhotoGrouping {
    private PhotoGrouping() {}

    /** The photos of some items. {@code isDeleted} tells whether a stored time is in a deleted period */
    static List<PhotoGroup> group(
            Collection<StoredMedia> items, ICloudRows rows, PhotoEdits edits, LongPredicate isDeleted) {
        List<List<StoredMedia>> photos = match(items, rows);
        Set<ItemId> seen = new HashSet<>();
        Set<ItemId> shared = photos.stream()
                .flatMap(List::stream)
                .map(item -> item.shown().storedId())
                .filter(id -> !seen.add(id))
                .collect(Collectors.toSet());
        return photos.stream()
                .map(photo -> describe(photo, shared, rows, edits, isDeleted))
                .toList();
    }

    /** Sorts some items into photos. */
    static List<List<StoredMedia>> match(Collection<StoredMedia> items, ICloudRows rows) {
        Map<Boolean, List<StoredMedia>> isXmp = items.stream()
                .filter(item -> !item.isFrom(Photos.ICLOUD))
                .collect(Collectors.partitioningBy(item -> item.isFrom(Photos.XMP)));
        List<List<StoredMedia>> photos = matchFiles(isXmp.getOrDefault(false, List.of()));
        XmpSidecars.attach(isXmp.getOrDefault(true, List.of()), photos);
        rows.attach(photos);
        return photos;
    }

    /** Whether it is an XMP sidecar or a row without its file. */
    static boolean isOrphan(List<StoredMedia> photo) {
        return photo.getFirst().isFrom(Photos.XMP) || photo.getFirst().isFrom(Photos.ICLOUD);
    }

    private static List<List<StoredMedia>> matchFiles(List<StoredMedia> items) {
        var stored = new IdentityHashMap<MediaItem, StoredMedia>();
        Map<List<?>, UUID> files = localFiles(items);
        for (StoredMedia item : items) {
            Told told = item.shown();
            boolean isSidecar = item.isFrom(Photos.SIDECARS);
            // Without a web address, a sidecar is identified by its title, which other photos may have too.
            UUID id = isSidecar && told.entry().link().isEmpty()
                    ? UUID.nameUUIDFromBytes(told.storedId().text().getBytes(StandardCharsets.UTF_8))
                    : item.isFrom(Photos.IMMICH)
                            ? files.getOrDefault(nameAndSize(told), told.entry().id())
                            : told.entry().id();
            OptionalLong time = told.details().hasWeakTime() ? OptionalLong.empty() : told.stored();
            stored.put(
                    new MediaItem(id, isSidecar, time, told.entry().title(), item.locations(), item.companions()),
                    item);
        }
        List<List<StoredMedia>> photos = new ArrayList<>();
        for (List<MediaItem> group : PhotoMatcher.match(List.copyOf(stored.keySet()))) {
            photos.add(order(group.stream()
                    .map(item -> Objects.requireNonNull(stored.get(item)))
                    .toList()));
        }
        return photos;
    }

    /** Keeps each item once. Of a sidecar's names, the one counts that a file has. Dated items come first. */
    private static List<StoredMedia> order(List<StoredMedia> photo) {
        Set<String> names = photo.stream()
                .filter(StoredMedia::isFile)
                .flatMap(file -> file.locations().stream())
                .map(MediaItem.Location::name)
                .collect(Collectors.toSet());
        Map<ItemId, StoredMedia> items = new LinkedHashMap<>();
        for (StoredMedia item : photo) {
            items.merge(item.shown().storedId(), item, (one, other) -> names.contains(one.name()) ? one : other);
        }
        List<StoredMedia> ordered = new ArrayList<>(items.values());
        ordered.sort(
                Comparator.comparing((StoredMedia item) -> item.shown().stored().isEmpty())
                        .thenComparing(item -> !item.isFile() && item.isTrashed()));
        return ordered;
    }

    /** An Immich asset with the name and size of an imported file is the same photo. */
    private static Map<List<?>, UUID> localFiles(List<StoredMedia> items) {
        Map<List<?>, UUID> files = new HashMap<>();
        if (items.stream().anyMatch(item -> item.isFrom(Photos.IMMICH))) {
            items.stream()
                    .filter(item -> item.isFrom(Photos.FILES))
                    .map(StoredMedia::shown)
                    .forEach(file ->
                            files.merge(nameAndSize(file), file.entry().id(), (a, b) -> a.compareTo(b) <= 0 ? a : b));
        }
        return files;
    }

    private static List<?> nameAndSize(Told file) {
        return List.of(
                file.entry().title(),
                file.details().file().map(MediaFile::bytes).orElse(0L));
    }

    private static PhotoGroup describe(
            List<StoredMedia> photo, Set<ItemId> shared, ICloudRows rows, PhotoEdits edits, LongPredicate isDeleted) {
        List<Told> items = new ArrayList<>(photo.size());
        List<ItemId> sharedItems = new ArrayList<>(0);
        for (StoredMedia item : photo) {
            Told told = item.shown();
            boolean isShared = shared.contains(told.storedId());
            if (isShared) {
                sharedItems.add(told.storedId());
            }
            items.add(told.named(
                    isShared ? payloadId(item) : told.entry().id(),
                    item.isFrom(Photos.FILES)
                            ? Details.brief(item.name())
                            : told.entry().title()));
        }
        boolean isOrphan = isOrphan(photo);
        return new PhotoGroup(
                isOrphan
                        ? items
                        : edits.apply(ICloudTimes.apply(XmpSidecars.apply(items, isDeleted), isDeleted), isDeleted),
                sharedItems,
                !isOrphan,
                filing(photo, rows.findLists(photo)));
    }

    private static Photo.Filing filing(List<StoredMedia> photo, Set<String> lists) {
        List<Copy> copies = photo.stream()
                .filter(item -> !item.isFrom(Photos.IMMICH))
                .flatMap(item -> item.copies().stream())
                .toList();
        return new Photo.Filing(
                Stream.concat(
                                copies.stream().map(copy -> copy.location().folder()),
                                lists.stream().filter(list -> list.startsWith(ICloudPhotos.ALBUM_PREFIX)))
                        .filter(folder -> !folder.isEmpty() && !TakeoutAlbums.isYear(folder))
                        .distinct()
                        .sorted()
                        .toList(),
                lists.contains(ICloudPhotos.FAVOURITES) || copies.stream().anyMatch(Copy::isFavourite));
    }

    /** The same as the SQL function {@code is_photo_part} computes. */
    private static UUID payloadId(StoredMedia sidecar) {
        return UUID.nameUUIDFromBytes((sidecar.shown().entry().id() + sidecar.name()).getBytes(StandardCharsets.UTF_8));
    }
}
