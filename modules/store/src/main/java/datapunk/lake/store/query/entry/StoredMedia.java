package datapunk.lake.store.query.entry;

import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.timeline.entry.MediaItem.Location;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** A file or sidecar with all its locations, and the one of its payloads that is shown. */
final class StoredMedia {
    static final int PAYLOAD = 14;
    private static final int STATED = 13;

    /**
     * Where one payload was found.
     *
     * @param path of its folder, if that is recorded; else empty
     * @param archive the part of an iCloud export that it was in; else empty
     * @param modified when an XMP sidecar was last written, UTC milliseconds; 0 if unknown
     */
    record Copy(Location location, String path, String archive, boolean isTrashed, boolean isFavourite, long modified) {
        static Copy of(Row row) {
            var attributes = new JsonObject(Objects.requireNonNullElse(row.getString(ItemScan.ATTRIBUTES), "{}"));
            String title = Objects.requireNonNullElse(row.getString(ItemScan.TITLE), "");
            // An Immich asset has no relatives by name, so it gets a folder of its own.
            if (row.getString(ItemScan.FEED).equals(Photos.IMMICH)) {
                return new Copy(new Location(row.getUUID(ItemScan.ID).toString(), title), "", "", false, false, 0);
            }
            return new Copy(
                    new Location(
                            attributes.getValue("folder") instanceof String folder ? folder.intern() : "",
                            attributes.getValue("fileName") instanceof String name ? name : title),
                    attributes.getValue("folderPath") instanceof String path ? path.intern() : "",
                    attributes.getValue("archive") instanceof String archive ? archive.intern() : "",
                    Objects.equals(attributes.getValue("trashed"), true),
                    Objects.equals(attributes.getValue("favorited"), true),
                    attributes.getValue("modifiedMillis") instanceof Number time ? time.longValue() : 0);
        }
    }

    private final List<Copy> copies = new ArrayList<>(1);
    private final List<String> companions = new ArrayList<>(0);
    private Told shown;
    private String rank = "";

    StoredMedia(Told shown) {
        this.shown = shown;
    }

    /** Adds one of its payloads. */
    void add(Row row, Told told, Copy copy) {
        // The order of the database: the payload that says most, then the highest hash.
        String own =
                (char) row.getShort(STATED).shortValue() + row.getUUID(PAYLOAD).toString();
        if (own.compareTo(rank) > 0) {
            rank = own;
            shown = told;
        }
        if (!copies.contains(copy)) {
            copies.add(copy);
        }
        String[] files = row.getArrayOfStrings(ItemScan.MEDIA);
        for (int i = 1; files != null && i < files.length; i++) {
            companions.add(files[i]);
        }
    }

    Told shown() {
        return shown;
    }

    List<Copy> copies() {
        return copies;
    }

    List<Location> locations() {
        return copies.stream().map(Copy::location).distinct().toList();
    }

    /** The names of the files that were next to a sidecar and belong to it. */
    List<String> companions() {
        return companions;
    }

    boolean isFrom(String source) {
        return shown.entry().source().equals(source);
    }

    boolean isFile() {
        return shown.details().file().isPresent();
    }

    boolean isTrashed() {
        return copies.stream().anyMatch(Copy::isTrashed);
    }

    /** Its shortest name, because a copy gets a longer one, such as {@code A copy.jpg}. */
    String name() {
        return copies.stream()
                .map(copy -> copy.location().name())
                .min(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .orElseThrow();
    }
}
