package datapunk.lake.backup.restore;

import datapunk.lake.backup.DurableFiles;
import datapunk.lake.backup.Inventory;
import datapunk.lake.backup.LakeRestore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file {@code connections.key}, without which the secrets of a database's connections and second factors are lost.
 * When a restore brings another key, the previous one is kept as {@code connections.key.before-restore-TIME}.
 *
 * @param data the data folder
 */
public record ConnectionsKeyFile(Path data) {

    private Path file() {
        return data.resolve(Inventory.CONNECTIONS_KEY);
    }

    private Path fileOf(String aside) {
        return data.resolve(Inventory.CONNECTIONS_KEY + "." + aside);
    }

    /** Can be done before the database is replaced, so that a kill never leaves a new data folder without the key. */
    void installIfAbsent(Optional<String> key) throws IOException {
        if (key.isPresent() && !Files.exists(file())) {
            DurableFiles.writePrivately(file(), key.get());
        }
    }

    /** Installs the key of a restored database. {@code aside} is where the previous database is now. */
    void install(Optional<String> key, Optional<Path> aside) throws IOException {
        installIfAbsent(key);
        if (key.isPresent() && !Files.readString(file()).equals(key.get())) {
            String name = aside.map(path -> path.getFileName().toString()).orElseGet(LakeRestore::asideName);
            DurableFiles.writePrivately(fileOf(name), Files.readString(file()));
            DurableFiles.writePrivately(file(), key.get());
        }
    }

    /** Follows the database, when the one that was set aside in {@code from} has been taken back. */
    public void takeBack(Path from, Optional<Path> aside) throws IOException {
        Path earlier = fileOf(from.getFileName().toString());
        if (Files.exists(earlier)) {
            install(Optional.of(Files.readString(earlier)), aside);
            Files.delete(earlier);
        }
    }
}
