package datapunk.lake.backup;

import datapunk.lake.objects.originals.FileStores;
import datapunk.lake.pg.DatabaseAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where a lake has its data.
 *
 * @param database its database
 * @param data its data folder, absolute
 * @param folderId id of the data folder, by which imports find their uploaded originals
 * @param version of the program
 * @param connectionsKey the file with the key for the secrets of connections and second factors; it may be missing
 * @param settings the text of a settings file that has them all; those from the environment are comments
 */
public record BackedUpLake(
        DatabaseAddress database,
        Path data,
        String folderId,
        String version,
        FileStores stores,
        Path connectionsKey,
        String settings) {

    /**
     * The texts that a backup keeps beside the data, by their names in it. One without encryption gets no comments,
     * because a password may be in the environment so that it is not on this disk.
     */
    public Map<String, String> readExtras(boolean isEncrypted) throws IOException {
        String saved = isEncrypted ? settings : settings.replaceAll("(?md)^#.*\n", "");
        Map<String, String> extras = new TreeMap<>(Map.of(Inventory.SETTINGS, saved));
        if (Files.exists(connectionsKey)) {
            extras.put(Inventory.CONNECTIONS_KEY, Files.readString(connectionsKey));
        }
        return extras;
    }

    /** Folder of the private PostgreSQL. */
    public static Path servers(Path data) {
        return data.resolve("postgres");
    }

    /** Without the settings, which can have passwords. */
    @Override
    public String toString() {
        return "BackedUpLake[" + data + "]";
    }
}
