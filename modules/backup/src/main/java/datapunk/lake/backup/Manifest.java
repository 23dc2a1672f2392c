package datapunk.lake.backup;

import datapunk.lake.store.schema.LakeContents;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What a backup holds, as its file {@code manifest.json} says.
 *
 * @param made when it was begun
 * @param reason why it was made
 * @param version of the program that made it
 * @param commit from which that program was built; versions before 0.2.0 did not record it
 * @param postgres major version of the database
 * @param folderId id of the data folder
 * @param contents of the database
 * @param databaseBytes size of the database when it is restored
 * @param files of the backup itself, by their path in it
 * @param originals size of each uploaded original in bytes, by its path {@code SHA-256/NAME}
 */
public record Manifest(
        Instant made,
        Reason reason,
        String version,
        Optional<String> commit,
        int postgres,
        String folderId,
        LakeContents contents,
        long databaseBytes,
        Map<String, BackupFile> files,
        Map<String, Long> originals) {
    static final String NAME = "manifest.json";

    /**
     * The format that this version writes, and the newest that it reads. Format 1 has no number in its manifest and
     * holds the whole database; format 2 holds the lake's schema. Older programs read the same fields from both.
     */
    static final int FORMAT = 2;

    private static final String ABOUT =
            "A Datapunk Lake backup. To restore it, pass this folder to the restore command.";

    public Manifest {
        files = Map.copyOf(files);
        originals = Map.copyOf(originals);
    }

    /** Why a backup was made. */
    public enum Reason {
        /** Every night. */
        NIGHT("nightly"),
        /** Before a new version changed the schema. */
        UPDATE("before an update"),
        /** Somebody asked for it. It stays until somebody deletes it. */
        REQUEST("by hand");

        private final String words;

        Reason(String words) {
            this.words = words;
        }

        /** For people. */
        public String words() {
            return words;
        }
    }

    /** Size and SHA-256 of a file. */
    record BackupFile(long bytes, String sha256) {}

    /** Names the program that made the backup, as in {@code 0.2.0, commit 16f13d96}. */
    public String describeProgram() {
        return describeProgram(version, commit);
    }

    private static String describeProgram(String version, Optional<String> commit) {
        return version + commit.map(known -> ", commit " + known).orElse("");
    }

    /** Size of the backup without the originals. */
    public long bytes() {
        return files.values().stream().mapToLong(BackupFile::bytes).sum();
    }

    /** Size of the originals, which all backups in a folder share. */
    public long originalBytes() {
        return originals.values().stream().mapToLong(Long::longValue).sum();
    }

    String json() {
        var fileList = new JsonObject();
        new TreeMap<>(files)
                .forEach((path, file) -> fileList.put(
                        path, new JsonObject().put("bytes", file.bytes()).put("sha256", file.sha256())));
        return new JsonObject()
                .put("about", ABOUT)
                .put("format", FORMAT)
                .put("made", made.toString())
                .put("reason", reason.name())
                .put("version", version)
                .put("commit", commit.orElse(null))
                .put("postgres", postgres)
                .put("folderId", folderId)
                .put("fixes", contents.fixes())
                .put("generations", new JsonArray(contents.generations()))
                .put("migrations", new JsonArray(contents.migrations()))
                .put("tables", numbers(contents.tables()))
                .put("databaseBytes", databaseBytes)
                .put("files", fileList)
                .put("originals", numbers(originals))
                .encodePrettily();
    }

    private static JsonObject numbers(Map<String, Long> numbers) {
        var json = new JsonObject();
        new TreeMap<>(numbers).forEach(json::put);
        return json;
    }

    /**
     * The manifest in the folder of a backup.
     *
     * @throws IOException when there is none or it cannot be understood
     * @throws BackupException when its format is newer than this version
     */
    static Manifest read(Path folder) throws IOException {
        return read(Files.readString(folder.resolve(NAME)), folder.resolve(NAME).toString());
    }

    /** The same from its text. @param location of the text, for the message */
    static Manifest read(String text, String location) throws IOException {
        try {
            return of(new JsonObject(text));
        } catch (DecodeException
                | ClassCastException
                | IllegalArgumentException
                | NullPointerException
                | DateTimeException e) {
            throw new IOException(location + " is damaged", e);
        }
    }

    private static Manifest of(JsonObject json) {
        long format = json.getLong("format", 1L);
        Optional<String> commit = Optional.ofNullable(json.getString("commit"));
        if (format > FORMAT) {
            throw new BackupException("This backup was made by a newer version of the lake ("
                    + describeProgram(json.getString("version"), commit) + "): it has format " + format
                    + ", and this version reads formats up to " + FORMAT
                    + ". Nothing was changed. Update the lake, then restore it.");
        }
        return new Manifest(
                Instant.parse(json.getString("made")),
                Reason.valueOf(json.getString("reason")),
                json.getString("version"),
                commit,
                json.getInteger("postgres"),
                json.getString("folderId"),
                new LakeContents(
                        json.getJsonArray("migrations").stream()
                                .map(String::valueOf)
                                .toList(),
                        json.getJsonArray("generations").stream()
                                .map(n -> ((Number) n).longValue())
                                .toList(),
                        json.getLong("fixes"),
                        map(json.getJsonObject("tables"), n -> ((Number) n).longValue())),
                json.getLong("databaseBytes"),
                map(
                        json.getJsonObject("files"),
                        file -> new BackupFile(
                                ((JsonObject) file).getLong("bytes"), ((JsonObject) file).getString("sha256"))),
                map(json.getJsonObject("originals"), n -> ((Number) n).longValue()));
    }

    private static <T> Map<String, T> map(JsonObject json, Function<Object, T> value) {
        var map = new TreeMap<String, T>();
        json.forEach(entry -> map.put(entry.getKey(), value.apply(entry.getValue())));
        return map;
    }
}
