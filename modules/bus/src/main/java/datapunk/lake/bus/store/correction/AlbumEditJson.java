package datapunk.lake.bus.store.correction;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AlbumEdit;
import datapunk.lake.model.correction.Correction.DeleteAlbum;
import datapunk.lake.model.correction.Correction.FilePhotos;
import datapunk.lake.model.correction.Correction.NameAlbum;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** Reads and writes the corrections of albums and favourites. */
final class AlbumEditJson {
    private static final int MAX_PHOTOS = 1_000;

    private AlbumEditJson() {}

    static JsonObject write(AlbumEdit edit) {
        JsonObject json = JsonObject.of("album", edit.album());
        return switch (edit) {
            case FilePhotos filed
            when filed.album().equals(FilePhotos.FAVOURITES) ->
                JsonObject.of("kind", filed.isIncluded() ? "mark-favourite" : "unmark-favourite")
                        .put("photos", new JsonArray(filed.photos()));
            case FilePhotos filed ->
                json.put("kind", filed.isIncluded() ? "add-to-album" : "remove-from-album")
                        .put("photos", new JsonArray(filed.photos()));
            case NameAlbum named ->
                json.put("kind", named.isNew() ? "create-album" : "rename-album")
                        .put("name", named.name());
            case DeleteAlbum _ -> json.put("kind", "delete-album");
        };
    }

    /** Returns nothing for a correction of another kind. */
    static Optional<Correction> read(JsonObject json) {
        return Optional.ofNullable(
                switch (String.valueOf(json.getValue("kind"))) {
                    case "mark-favourite" -> new FilePhotos(FilePhotos.FAVOURITES, readPhotos(json), true);
                    case "unmark-favourite" -> new FilePhotos(FilePhotos.FAVOURITES, readPhotos(json), false);
                    case "add-to-album" -> new FilePhotos(readAlbum(json), readPhotos(json), true);
                    case "remove-from-album" -> new FilePhotos(readAlbum(json), readPhotos(json), false);
                    case "create-album" -> new NameAlbum(readNewAlbum(json), CorrectionFields.name(json), true);
                    case "rename-album" -> new NameAlbum(readAlbum(json), CorrectionFields.name(json), false);
                    case "delete-album" -> new DeleteAlbum(readAlbum(json));
                    default -> null;
                });
    }

    private static String readAlbum(JsonObject json) {
        if (json.getValue("album") instanceof String id && !id.isEmpty() && id.indexOf(0) < 0) {
            return id;
        }
        throw CorrectionFields.malformed("album must be an ID from /api/photos/albums.");
    }

    /** A random ID is not the name of any imported folder. */
    private static String readNewAlbum(JsonObject json) {
        if (json.getValue("album") instanceof String id && id.matches("[0-9a-f-]{32,36}")) {
            return id;
        }
        throw CorrectionFields.malformed("album must be a new random UUID in lower case, with or without hyphens.");
    }

    private static List<String> readPhotos(JsonObject json) {
        if (json.getValue("photos") instanceof JsonArray ids
                && !ids.isEmpty()
                && ids.size() <= MAX_PHOTOS
                && ids.stream()
                        .allMatch(one ->
                                one instanceof String id && ItemId.parse(id).isPresent())) {
            return ids.stream().map(String.class::cast).toList();
        }
        throw CorrectionFields.malformed("photos must be a list of 1 to " + MAX_PHOTOS + " IDs from /api/photos.");
    }
}
