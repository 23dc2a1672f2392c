package datapunk.lake.backup;

import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.originals.OriginalStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A backup that was finished.
 *
 * @param folder that holds it
 * @param remoteOriginals where its originals are if it was downloaded from a bucket
 */
public record Backup(Path folder, Manifest manifest, Optional<ObjectStore> remoteOriginals) {
    static final String DATABASE = "database";

    /** A backup in a folder. */
    public Backup(Path folder, Manifest manifest) {
        this(folder, manifest, Optional.empty());
    }

    /** Name of its folder. */
    public String name() {
        return folder.getFileName().toString();
    }

    /** The folder of the database, as `pg_dump` wrote it. */
    Path database() {
        return folder.resolve(DATABASE);
    }

    /** The originals, which it shares with the other backups in the same folder. */
    Originals originals() {
        return new Originals(BackupFolder.originals(DurableFiles.folder(folder)).folder(), remoteOriginals);
    }

    /** Opens one of its originals, unless that is missing. */
    public Optional<InputStream> openOriginal(String key) throws IOException {
        var store = new OriginalStore(originals().folder(), remoteOriginals);
        return store.size(key).isPresent() ? Optional.of(store.open(key)) : Optional.empty();
    }

    /** The first file that is not as the manifest says. */
    Optional<Path> damage() throws IOException {
        for (var entry : manifest.files().entrySet()) {
            Path file = folder.resolve(entry.getKey());
            if (!Files.exists(file)
                    || Files.size(file) != entry.getValue().bytes()
                    || !new Sha256().add(file).hex().equals(entry.getValue().sha256())) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }
}
