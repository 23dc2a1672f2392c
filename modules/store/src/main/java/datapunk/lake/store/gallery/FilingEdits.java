package datapunk.lake.store.gallery;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.correction.Correction.FilePhotos;
import datapunk.lake.store.query.entry.Photo;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** The user's changes to the albums and favourites of some photos. */
final class FilingEdits {
    private record Edit(int order, ItemId item, String album, boolean isIncluded) {
        /** A file is known by its content. Sidecars without an address share their ID, and differ by their time. */
        boolean appliesTo(Photo photo) {
            return photo.parts().contains(item)
                    || photo.file()
                            .filter(file -> file.id().item().equals(item.item()))
                            .isPresent();
        }
    }

    private final Map<UUID, List<Edit>> byItem = new HashMap<>();

    FilingEdits(JdbcRows database, List<Photo> photos) {
        UUID[] items = photos.stream()
                .flatMap(photo -> photo.parts().stream())
                .map(ItemId::item)
                .toArray(UUID[]::new);
        int order = 0;
        for (Row row : database.own("filings", (Object) items)) {
            var edit = new Edit(order++, PhotoTable.id(row), row.getString(2), row.getBoolean(3));
            byItem.computeIfAbsent(edit.item().item(), _ -> new ArrayList<>()).add(edit);
        }
    }

    /** Applies the edits to what was imported. For each album, the newest edit counts. */
    Photo.Filing apply(Photo photo) {
        Map<String, Boolean> isIncluded = new TreeMap<>();
        photo.filing().folders().forEach(folder -> isIncluded.put(folder, true));
        photo.parts().stream()
                .flatMap(part -> byItem.getOrDefault(part.item(), List.of()).stream())
                .filter(edit -> edit.appliesTo(photo))
                .sorted(Comparator.comparingInt(Edit::order))
                .forEachOrdered(edit -> isIncluded.put(edit.album(), edit.isIncluded()));
        Boolean isFavourite = isIncluded.remove(FilePhotos.FAVOURITES);
        isIncluded.values().removeIf(included -> !included);
        return new Photo.Filing(
                List.copyOf(isIncluded.keySet()),
                isFavourite == null ? photo.filing().isFavourite() : isFavourite);
    }
}
