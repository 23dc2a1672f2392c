package datapunk.lake.backup.place;

import datapunk.lake.backup.BackupException;
import datapunk.lake.bus.LockFile;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What the administrator has chosen on the page or by command, as {@code backup.json} in the data folder has it.
 *
 * @param folder the second place, if it is on a disk
 * @param bucket the second place, if it is in a bucket
 * @param declined whether no second place is wanted
 * @param excluded the folders that are left out, in alphabetical order
 */
public record BackupChoices(
        Optional<Path> folder, Optional<ChosenBucket> bucket, boolean declined, List<String> excluded) {
    private static final BackupChoices NONE = new BackupChoices(Optional.empty(), Optional.empty(), false, List.of());

    public BackupChoices {
        excluded = excluded.stream().distinct().sorted().toList();
    }

    private static StateFile file(Path data) {
        return new StateFile(data.resolve("backup.json"));
    }

    /** Those of this data folder. */
    public static BackupChoices read(Path data) {
        return file(data)
                .read(json -> new BackupChoices(
                        Optional.ofNullable(json.getString("folder")).map(Path::of),
                        Optional.ofNullable(json.getJsonObject("bucket")).map(ChosenBucket::of),
                        json.getBoolean("declined", false),
                        json.getJsonArray("excluded", new JsonArray()).stream()
                                .map(String::valueOf)
                                .toList()))
                .orElse(NONE);
    }

    /** Changes those of this data folder. */
    public static void update(Path data, UnaryOperator<BackupChoices> change) {
        StateFile file = file(data);
        try {
            LockFile.change(
                    file.path(), () -> file.write(change.apply(read(data)).json()));
        } catch (IOException e) {
            throw new BackupException("Cannot lock " + file.path() + ": " + e.getMessage() + ".", e);
        }
    }

    private JsonObject json() {
        return new JsonObject()
                .put("folder", folder.map(Path::toString).orElse(null))
                .put("bucket", bucket.map(ChosenBucket::json).orElse(null))
                .put("declined", declined)
                .put("excluded", new JsonArray(excluded));
    }

    /** With a folder as the second place. */
    public BackupChoices choose(Path chosen) {
        return new BackupChoices(Optional.of(chosen), Optional.empty(), false, excluded);
    }

    /** With a bucket as the second place. */
    public BackupChoices choose(ChosenBucket chosen) {
        return new BackupChoices(Optional.empty(), Optional.of(chosen), false, excluded);
    }

    /** Without a second place. */
    public BackupChoices decline() {
        return new BackupChoices(Optional.empty(), Optional.empty(), true, excluded);
    }

    /** With these folders left out, or included again. */
    public BackupChoices exclude(Collection<String> paths, boolean isExcluded) {
        List<String> changed = new ArrayList<>(excluded);
        changed.removeAll(paths);
        if (isExcluded) {
            changed.addAll(paths);
        }
        return new BackupChoices(folder, bucket, declined, changed);
    }
}
