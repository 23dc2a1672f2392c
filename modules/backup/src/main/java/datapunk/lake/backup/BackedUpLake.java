package datapunk.lake.backup;

import datapunk.lake.objects.ObjectStore;
import datapunk.lake.pg.DatabaseAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where a lake has its data.
 *
 * @param database its database
 * @param data its data folder, absolute
 * @param folderId id of the data folder, by which imports find their uploaded originals
 * @param version of the program
 * @param sharedOriginals where all hosts keep uploaded originals, if not in their data folders
 */
public record BackedUpLake(
        DatabaseAddress database, Path data, String folderId, String version, Optional<ObjectStore> sharedOriginals) {

    /** A lake whose originals are in its data folder. */
    public BackedUpLake(DatabaseAddress database, Path data, String folderId, String version) {
        this(database, data, folderId, version, Optional.empty());
    }

    /** The uploaded originals. */
    Originals originals() {
        return new Originals(data.resolve("uploads"), sharedOriginals);
    }

    /** Refuses a backup location that would hold the lake's own originals, because old backups take theirs with them. */
    void requireApart(BackupTarget target) {
        if (sharedOriginals.map(ObjectStore::location).equals(Optional.of(target.location() + "/originals"))) {
            throw new BackupException("Cannot back up to " + target.location() + ": its folder \"originals\" is"
                    + " lake.originals.url. Use another location, such as " + target.location() + "/backups.");
        }
    }

    /** Folder of the private PostgreSQL. */
    static Path servers(Path data) {
        return data.resolve("postgres");
    }
}
