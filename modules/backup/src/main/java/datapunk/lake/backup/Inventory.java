package datapunk.lake.backup;

import datapunk.lake.backup.Manifest.BackupFile;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What a backup holds beside the database, and what it lacks.
 *
 * @param stored the files from the lake's store: uploaded, imported or copied
 * @param inPlace the files from folders
 * @param folders how the files from folders were treated
 * @param extras its {@link #LIST}, {@link #SETTINGS} and {@link #CONNECTIONS_KEY}, as far as it has them
 */
public record Inventory(Amount stored, Amount inPlace, Folders folders, Gaps gaps, Map<String, BackupFile> extras) {
    /** The list of all files. Without one, the manifest has their keys and sizes. */
    public static final String LIST = "files.jsonl";

    /** The lake's settings. */
    public static final String SETTINGS = "lake.properties";

    /** The key for the secrets of connections and second factors. */
    public static final String CONNECTIONS_KEY = "connections.key";

    public Inventory {
        extras = Map.copyOf(extras);
    }

    /** A number of files and their size. */
    public record Amount(long files, long bytes) {
        /** No files. */
        public static final Amount NONE = new Amount(0, 0);

        /** With one more file. */
        public Amount plus(long fileBytes) {
            return new Amount(files + 1, bytes + fileBytes);
        }
    }

    /**
     * The treatment of folders.
     *
     * @param read whether the backup read them; if not, it has at most the files that its destination had already
     * @param excluded those that the user has left out
     * @param leftOut the number of files that are not in the backup for either reason
     * @param outlived the number of files that it has from earlier backups, and that are gone or changed in their folders
     */
    public record Folders(boolean read, List<String> excluded, long leftOut, long outlived) {
        public Folders {
            excluded = List.copyOf(excluded);
        }

        /** Tells of the files that only the backup still has, if there are any. */
        public Optional<String> describeOutlived() {
            return Optional.of(String.format(
                            Locale.ROOT,
                            "%,d %s gone or changed in imported folders. The backup keeps the imported version. To back up"
                                    + " a newer one, import its folder again.",
                            outlived,
                            outlived == 1 ? "file is" : "files are"))
                    .filter(_ -> outlived > 0);
        }
    }

    /**
     * What the backup should hold, but does not.
     *
     * @param files how many could not be read
     * @param examples the names of the first of those
     * @param unlocatedImports imports whose files had not been located yet
     */
    public record Gaps(long files, List<String> examples, long unlocatedImports) {
        /** Nothing is missing. */
        public static final Gaps NONE = new Gaps(0, List.of(), 0);

        private static final int EXAMPLES = 100;

        public Gaps {
            examples = examples.stream().limit(EXAMPLES).toList();
        }

        /** Says what is missing and what to do, if anything is. */
        public String describe() {
            String unread = examples.isEmpty()
                    ? ""
                    : String.format(
                            Locale.ROOT,
                            " %,d %s could not be read%s %s. If a folder has %s, connect its disk or exclude it. If the lake"
                                    + " kept the file, its copy is lost or damaged: import it again, or restore an earlier backup.",
                            files,
                            files == 1 ? "file" : "files",
                            files == 1 ? ":" : ", such as",
                            examples.getFirst(),
                            files == 1 ? "the file" : "such a file");
            String unlocated = unlocatedImports == 0
                    ? ""
                    : " It lacks the files of " + unlocatedImports + (unlocatedImports == 1 ? " import" : " imports")
                            + " that the lake has not located yet. Let the lake run, and back up again.";
            return "The backup is incomplete." + unread + unlocated;
        }
    }

    /** Whether it has all that it should. */
    public boolean isComplete() {
        return gaps.equals(Gaps.NONE);
    }

    /** The size of all files. */
    public long bytes() {
        return stored.bytes() + inPlace.bytes();
    }

    JsonObject json() {
        return new JsonObject()
                .put("storedFiles", stored.files())
                .put("storedBytes", stored.bytes())
                .put("folderFiles", inPlace.files())
                .put("folderBytes", inPlace.bytes())
                .put("foldersRead", folders.read())
                .put("excluded", new JsonArray(folders.excluded()))
                .put("leftOutFiles", folders.leftOut())
                .put("outlivedFiles", folders.outlived())
                .put("missingFiles", gaps.files())
                .put("missing", new JsonArray(gaps.examples()))
                .put("unlocatedImports", gaps.unlocatedImports())
                .put("extras", BackupFile.json(extras));
    }

    static Inventory of(JsonObject json) {
        return new Inventory(
                new Amount(json.getLong("storedFiles"), json.getLong("storedBytes")),
                new Amount(json.getLong("folderFiles"), json.getLong("folderBytes")),
                new Folders(
                        json.getBoolean("foldersRead"),
                        Manifest.texts(json.getJsonArray("excluded")),
                        json.getLong("leftOutFiles"),
                        json.getLong("outlivedFiles")),
                new Gaps(
                        json.getLong("missingFiles"),
                        Manifest.texts(json.getJsonArray("missing")),
                        json.getLong("unlocatedImports")),
                BackupFile.of(json.getJsonObject("extras")));
    }

    /** That of a backup from a release that only recorded the sizes of uploaded files. */
    static Inventory ofUploads(Map<String, Long> sizes) {
        long bytes = sizes.values().stream().mapToLong(Long::longValue).sum();
        return new Inventory(
                new Amount(sizes.size(), bytes), Amount.NONE, new Folders(false, List.of(), 0, 0), Gaps.NONE, Map.of());
    }
}
