package datapunk.lake.backup;

import datapunk.lake.backup.files.UnreadableException;
import datapunk.lake.store.schema.LakeContents;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What a backup holds, as its {@code manifest.json} or {@code manifest.json.gpg} says.
 *
 * @param postgres major version of the database
 * @param folderId id of the data folder
 * @param contents of the database
 * @param databaseBytes size of the database when it is restored
 * @param files of the dump, by their path in the backup
 */
public record Manifest(
        Cover cover,
        int postgres,
        String folderId,
        LakeContents contents,
        long databaseBytes,
        Map<String, BackupFile> files,
        Inventory inventory) {
    /** The name of its file. */
    public static final String NAME = "manifest.json";

    /** The field of format 2 with the size of each file from the lake's store, by its key. */
    public static final String ORIGINALS = "originals";

    /** The schema of the last release that wrote format 2, and had no recovery key. */
    private static final int LAST_SCHEMA_OF_FORMAT_2 = 107;

    public Manifest {
        files = Map.copyOf(files);
    }

    /** Size and SHA-256 of a file, before its encryption. */
    public record BackupFile(long bytes, String sha256) {
        static JsonObject json(Map<String, BackupFile> files) {
            var json = new JsonObject();
            new TreeMap<>(files)
                    .forEach((path, file) -> json.put(path, JsonObject.of("bytes", file.bytes, "sha256", file.sha256)));
            return json;
        }

        static Map<String, BackupFile> of(JsonObject json) {
            return map(
                    json,
                    file -> new BackupFile(
                            ((JsonObject) file).getLong("bytes"), ((JsonObject) file).getString("sha256")));
        }
    }

    /** Whether a lake last ran with a release that knew no format 3. */
    public static boolean predatesFormat3(LakeContents contents) {
        return contents.migrations().size() <= LAST_SCHEMA_OF_FORMAT_2;
    }

    /** Size of the dump. */
    public long bytes() {
        return files.values().stream().mapToLong(BackupFile::bytes).sum();
    }

    /** As its file has it. */
    public JsonObject json() {
        return cover.json()
                .put("postgres", postgres)
                .put("folderId", folderId)
                .put("fixes", contents.fixes())
                .put("generations", new JsonArray(contents.generations()))
                .put("migrations", new JsonArray(contents.migrations()))
                .put("tables", new JsonObject(new TreeMap<String, Object>(contents.tables())))
                .put("databaseBytes", databaseBytes)
                .put("files", BackupFile.json(files))
                .put("inventory", inventory.json());
    }

    /**
     * Reads a manifest, or a part of it.
     *
     * @param location of the text, for the message
     * @throws UnreadableException when it cannot be understood
     * @throws BackupException when its format is newer than this version
     */
    static <T> T parse(String text, String location, Function<JsonObject, T> reader) throws IOException {
        try {
            return reader.apply(new JsonObject(text));
        } catch (DecodeException
                | ClassCastException
                | IllegalArgumentException
                | NullPointerException
                | DateTimeException e) {
            throw new UnreadableException(location + " is damaged", e);
        }
    }

    /** Reads its JSON, and fails with any runtime exception if that is damaged. */
    public static Manifest of(JsonObject json) {
        return new Manifest(
                Cover.of(json),
                json.getInteger("postgres"),
                json.getString("folderId"),
                new LakeContents(
                        texts(json.getJsonArray("migrations")),
                        json.getJsonArray("generations").stream()
                                .map(n -> ((Number) n).longValue())
                                .toList(),
                        json.getLong("fixes"),
                        numbers(json.getJsonObject("tables"))),
                json.getLong("databaseBytes"),
                BackupFile.of(json.getJsonObject("files")),
                json.containsKey("inventory")
                        ? Inventory.of(json.getJsonObject("inventory"))
                        : Inventory.ofUploads(numbers(json.getJsonObject(ORIGINALS))));
    }

    static List<String> texts(JsonArray json) {
        return json.stream().map(String::valueOf).toList();
    }

    static Map<String, Long> numbers(JsonObject json) {
        return map(json, n -> ((Number) n).longValue());
    }

    private static <T> Map<String, T> map(JsonObject json, Function<Object, T> value) {
        var map = new TreeMap<String, T>();
        json.forEach(entry -> map.put(entry.getKey(), value.apply(entry.getValue())));
        return map;
    }
}
