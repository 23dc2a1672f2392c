package datapunk.lake.immich;

import datapunk.lake.formats.immich.ImmichReader;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.model.hash.Sha256;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the lake keeps of an asset.
 *
 * @param json the fields that {@link ImmichReader} reads
 * @param isShown whether it is in Immich's timeline or archive, and not under another asset of its stack
 */
record AssetSummary(String id, JsonObject json, boolean isShown) {
    /** The values of {@code visibility} that are synced. Locked assets and the videos of live photos are not. */
    static final List<String> VISIBLE = List.of("timeline", "archive");

    private static final List<String> FIELDS = List.of(
            "id",
            "type",
            "originalFileName",
            "originalMimeType",
            "fileCreatedAt",
            "localDateTime",
            "duration",
            "isFavorite");
    private static final List<String> EXIF = List.of(
            "latitude",
            "longitude",
            "timeZone",
            "description",
            "fileSizeInByte",
            "exifImageWidth",
            "exifImageHeight",
            "make",
            "model");
    private static final int VERSION_LENGTH = 16;

    /** Summarises an {@code AssetResponseDto}. */
    static AssetSummary of(JsonObject asset, Stacks stacks) {
        if (asset.getValue("visibility") == null) {
            throw ImmichClient.failed("This Immich is too old. Update it to version 1.133 or later.");
        }
        JsonObject json = only(asset, FIELDS).put("exifInfo", only(asset.getValue("exifInfo"), EXIF));
        if (asset.getValue("people") instanceof JsonArray people) {
            json.put(
                    "people",
                    people.stream()
                            .filter(person -> !(person instanceof JsonObject named && isSet(named, "isHidden")))
                            .map(person -> only(person, List.of("name")))
                            .sorted(Comparator.comparing(JsonObject::encode))
                            .toList());
        }
        // Only then can the time be that of the file. Other assets keep their version when their file is touched.
        if (time(asset, "localDateTime") == time(asset, "fileCreatedAt")) {
            json.mergeIn(only(asset, List.of("fileModifiedAt")));
        }
        String id = String.valueOf(asset.getValue("id"));
        List<String> stacked = stacks.itemsUnder(id);
        if (!stacked.isEmpty()) {
            json.put("stacked", stacked);
        }
        // updatedAt misses some changes. The checksum is not stored, so a deleted position cannot be guessed from this.
        String version =
                new Sha256().add(json.encode() + asset.getValue("checksum")).hex();
        return new AssetSummary(id, json.put("version", shorten(version)), !isRemoved(asset) && !stacks.isCovered(id));
    }

    /** Whether an asset is trashed, locked or hidden. */
    static boolean isRemoved(JsonObject asset) {
        return isSet(asset, "isTrashed")
                || (asset.getValue("visibility") instanceof String visibility && !VISIBLE.contains(visibility));
    }

    private static boolean isSet(JsonObject object, String field) {
        return Objects.equals(object.getValue(field), true);
    }

    /** A version always has a letter, because the import could mask sixteen digits as a card number. */
    private static String shorten(String hash) {
        String version = hash.substring(0, VERSION_LENGTH);
        return version.chars().allMatch(Character::isDigit) ? "f" + version.substring(1) : version;
    }

    private static JsonObject only(@Nullable Object source, List<String> fields) {
        var json = new JsonObject();
        if (source instanceof JsonObject object) {
            fields.stream()
                    .filter(name -> object.getValue(name) != null)
                    .forEach(name -> json.put(name, object.getValue(name)));
        }
        return json;
    }

    UUID item() {
        return ImmichReader.itemId(id);
    }

    String version() {
        return json.getString("version");
    }

    /** UTC milliseconds; 0 if the time is invalid, which the reader reports. */
    long time() {
        return time(json, "fileCreatedAt");
    }

    private static long time(JsonObject asset, String field) {
        return ParsedTimestamp.parse(String.valueOf(asset.getValue(field)))
                .map(ParsedTimestamp::millis)
                .orElse(0L);
    }
}
