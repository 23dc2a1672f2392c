package datapunk.lake.backup;

import datapunk.lake.pg.DatabaseAddress;
import java.nio.file.Path;

/**
 * Where a lake has its data.
 *
 * @param database its database
 * @param data its data folder, absolute
 * @param folderId id of the data folder, by which imports find their uploaded originals
 * @param version of the program
 */
public record BackedUpLake(DatabaseAddress database, Path data, String folderId, String version) {

    /** Folder of the uploaded originals. */
    Path originals() {
        return data.resolve("uploads");
    }

    /** Folder of the private PostgreSQL. */
    static Path servers(Path data) {
        return data.resolve("postgres");
    }
}
