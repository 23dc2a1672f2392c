package datapunk.lake.store.query.entry;

import datapunk.lake.model.media.ICloudPhotos;
import datapunk.lake.model.media.TakeoutName;
import datapunk.lake.store.query.entry.StoredMedia.Copy;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the photo of each row of an iCloud export, and tells which photos are hidden and in which albums they are.
 *
 * <p>A row describes the file with its name in its own folder, because the parts of an export repeat names. A name can
 * even occur twice in one folder: two rows for {@code IMG_0861.MOV} then describe {@code IMG_0861.MOV} and {@code
 * IMG_0861-1.MOV}, and the times decide. If they cannot, a row dates none of the files, but it hides all of them.
 */
final class ICloudRows {
    /** A name in one folder, without what was added to it because of a clash. */
    private record Name(String folder, String path, String name) {
        static Name of(Copy copy) {
            return new Name(
                    copy.location().folder(),
                    copy.path(),
                    TakeoutName.beforeRenaming(copy.location().name()));
        }

        /** What the still and the video of a live photo have in common. */
        Name withoutExtension() {
            return new Name(folder, path, TakeoutName.of(name).stem());
        }
    }

    /** A file or a row in one of its folders. */
    private record Entry(StoredMedia item, Copy copy) {
        boolean hasNameOf(Entry other) {
            return copy.location().equals(other.copy.location());
        }

        boolean isVideo() {
            return TakeoutName.of(copy.location().name()).isVideo();
        }
    }

    private final List<StoredMedia> rows;
    private final Map<UUID, Set<String>> listsByRow = new HashMap<>();
    private final Map<StoredMedia, List<StoredMedia>> photoByFile = new HashMap<>();
    /** This includes the rows that fit several photos. */
    private final Map<StoredMedia, List<StoredMedia>> rowsByFile = new HashMap<>();

    /** Takes the rows among these items, and reads which lists have them. */
    ICloudRows(RowSource source, Collection<StoredMedia> items) {
        rows = items.stream()
                .filter(item -> item.isFrom(Photos.ICLOUD))
                .sorted(Comparator.comparing(ICloudRows::id)
                        .thenComparingLong(row -> row.shown().storedId().time()))
                .toList();
        if (!rows.isEmpty()) {
            UUID[] ids = rows.stream().map(ICloudRows::id).distinct().toArray(UUID[]::new);
            for (Row row : source.rows("entry_media_lists", (Object) ids)) {
                listsByRow.computeIfAbsent(row.getUUID(0), _ -> new HashSet<>()).add(row.getString(1));
            }
        }
    }

    private static UUID id(StoredMedia item) {
        return item.shown().entry().id();
    }

    /** Adds each row to its photo, or as a photo of its own. The two files of a live photo are joined. */
    void attach(List<List<StoredMedia>> photos) {
        if (rows.isEmpty()) {
            return;
        }
        for (List<StoredMedia> photo : photos) {
            photo.stream().filter(item -> item.isFrom(Photos.FILES)).forEach(file -> photoByFile.put(file, photo));
        }
        Map<Name, List<Entry>> files = index(photoByFile.keySet());
        Map<Name, List<Entry>> rivals = index(rows);
        for (StoredMedia row : rows) {
            List<StoredMedia> found = row.copies().stream()
                    .flatMap(copy -> findFiles(new Entry(row, copy), files, rivals).stream())
                    .map(Entry::item)
                    .distinct()
                    .toList();
            found.forEach(file ->
                    rowsByFile.computeIfAbsent(file, _ -> new ArrayList<>(1)).add(row));
            if (found.stream().map(this::photoOf).distinct().count() == 1) {
                photoOf(found.getFirst()).add(row);
            } else {
                photos.add(List.of(row));
            }
        }
        joinLivePhotos(files);
        photos.removeIf(List::isEmpty);
    }

    private List<StoredMedia> photoOf(StoredMedia file) {
        return photoByFile.getOrDefault(file, List.of());
    }

    private static Map<Name, List<Entry>> index(Collection<StoredMedia> items) {
        return items.stream()
                .sorted(Comparator.comparing(ICloudRows::id))
                .flatMap(item -> item.copies().stream().map(copy -> new Entry(item, copy)))
                .collect(Collectors.groupingBy(entry -> Name.of(entry.copy())));
    }

    /** The files that fit a row best. */
    private static List<Entry> findFiles(Entry row, Map<Name, List<Entry>> files, Map<Name, List<Entry>> rows) {
        Name name = Name.of(row.copy());
        Predicate<Entry> isInArchive =
                entry -> entry.copy().archive().equals(row.copy().archive());
        List<Entry> rivals = rows.getOrDefault(name, List.of()).stream()
                .filter(isInArchive)
                .filter(other -> !id(other.item()).equals(id(row.item())))
                .toList();
        List<Entry> found = prefer(files.getOrDefault(name, List.of()), isInArchive).stream()
                .filter(file -> canDescribe(row, file, rivals))
                .toList();
        found = prefer(found, file -> agree(file, row));
        boolean isNameShared = rivals.stream().anyMatch(row::hasNameOf);
        return isNameShared ? found : prefer(found, row::hasNameOf);
    }

    /**
     * A row may have the name that its file had before a clash. It leaves a file to another row that has
     * the exact name, or that alone has the time.
     */
    private static boolean canDescribe(Entry row, Entry file, List<Entry> rivals) {
        String name = row.copy().location().name();
        if (!file.hasNameOf(row) && !TakeoutName.beforeRenaming(name).equals(name)) {
            return false;
        }
        boolean hasOwnRow = !file.hasNameOf(row) && rivals.stream().anyMatch(file::hasNameOf);
        return !hasOwnRow && (agree(file, row) || rivals.stream().noneMatch(rival -> agree(file, rival)));
    }

    private static List<Entry> prefer(List<Entry> files, Predicate<Entry> isBetter) {
        return files.stream().anyMatch(isBetter)
                ? files.stream().filter(isBetter).toList()
                : files;
    }

    private static boolean agree(Entry file, Entry row) {
        return ICloudTimes.agree(file.item().shown(), row.item().shown());
    }

    /** The times in the two files may be missing or a few seconds apart, so their rows decide. */
    private void joinLivePhotos(Map<Name, List<Entry>> files) {
        Map<Name, List<Entry>> byStem = files.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(file -> Name.of(file.copy()).withoutExtension()));
        for (List<Entry> namesakes : byStem.values()) {
            for (Entry video : namesakes) {
                List<StoredMedia> own = photoOf(video.item());
                if (!video.isVideo() || own.stream().anyMatch(ICloudRows::isStill)) {
                    continue;
                }
                namesakes.stream()
                        .filter(still -> isLivePhoto(still, video))
                        .findFirst()
                        .ifPresent(still -> move(own, photoOf(still.item())));
            }
        }
    }

    private static boolean isStill(StoredMedia item) {
        return item.isFile() && !TakeoutName.of(item.name()).isVideo();
    }

    private boolean isLivePhoto(Entry still, Entry video) {
        if (still.isVideo() || !still.copy().archive().equals(video.copy().archive())) {
            return false;
        }
        List<StoredMedia> ofVideo = rowsByFile.getOrDefault(video.item(), List.of());
        Told file = video.item().shown();
        return rowsByFile.getOrDefault(still.item(), List.of()).stream()
                .map(StoredMedia::shown)
                .anyMatch(row -> ofVideo.isEmpty()
                        ? !file.hasTime() || ICloudTimes.agree(file, row)
                        : ofVideo.stream().anyMatch(own -> ICloudTimes.isSameMinute(own.shown(), row)));
    }

    private void move(List<StoredMedia> source, List<StoredMedia> target) {
        source.stream().filter(photoByFile::containsKey).forEach(file -> photoByFile.put(file, target));
        target.addAll(source);
        source.clear();
    }

    /** The albums and other lists that have a row of this photo. */
    Set<String> findLists(List<StoredMedia> photo) {
        return listsByRow.isEmpty()
                ? Set.of()
                : photo.stream()
                        .flatMap(item -> listsByRow.getOrDefault(id(item), Set.of()).stream())
                        .collect(Collectors.toSet());
    }

    /** Whether a row hides or deletes a file of this photo, and the owner has kept no copy of it. */
    boolean isHidden(List<StoredMedia> photo, Predicate<StoredMedia> hides) {
        List<StoredMedia> marked = photo.stream()
                .filter(file ->
                        rowsByFile.getOrDefault(file, List.of()).stream().anyMatch(hides))
                .toList();
        return !marked.isEmpty()
                && photo.stream().noneMatch(item -> item.isFrom(Photos.IMMICH))
                && marked.stream().noneMatch(file -> hasKeptCopy(file, photo, hides));
    }

    /** A kept copy is a duplicate in iCloud with a row of its own, or a file outside of the export. */
    private boolean hasKeptCopy(StoredMedia file, List<StoredMedia> photo, Predicate<StoredMedia> hides) {
        List<StoredMedia> own = rowsByFile.getOrDefault(file, List.of());
        List<StoredMedia> hiding = own.stream().filter(hides).toList();
        Set<Name> described =
                own.stream().flatMap(row -> row.copies().stream()).map(Name::of).collect(Collectors.toSet());
        return own.stream()
                        .anyMatch(row ->
                                photo.contains(row) && hiding.stream().allMatch(other -> isDuplicate(row, other)))
                || file.copies().stream()
                        .anyMatch(copy -> !copy.isTrashed() && !described.contains(Name.of(copy)) && !isStale(copy));
    }

    /** Two rows of one file are not duplicates if they are versions of one row, or compete for one name in one folder. */
    private static boolean isDuplicate(StoredMedia row, StoredMedia other) {
        return !id(row).equals(id(other))
                && row.copies().stream()
                        .noneMatch(here -> other.copies().stream()
                                .anyMatch(there -> here.location().equals(there.location())
                                        && here.path().equals(there.path())));
    }

    /** Whether an older reader has found this copy, which did not record the part of an export. */
    private static boolean isStale(Copy copy) {
        return copy.path().isEmpty()
                && ICloudPhotos.FOLDERS.contains(copy.location().folder());
    }
}
