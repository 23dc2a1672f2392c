package datapunk.lake.app.cli.demo;

import datapunk.lake.servers.FolderLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Lets other commands find a demo. Its files are in a temporary folder, because their paths must be short, and the
 * data folder holds a link to it.
 *
 * @param data the user's data folder
 * @param command the command that the demo belongs to, such as {@code cluster}
 */
public record DemoRegistry(Path data, String command) {
    /** Held for as long as the demo runs. */
    Optional<FolderLock> lock() {
        return FolderLock.tryAcquire(home());
    }

    /** The folder of the demo that is running. */
    public Optional<Path> running() throws IOException {
        return Files.isDirectory(home()) && FolderLock.isHeld(home()) ? registered() : Optional.empty();
    }

    /** The folder of the running demo, or of one that was killed. It must still be this user's. */
    Optional<Path> registered() throws IOException {
        if (!Files.isSymbolicLink(link())) {
            return Optional.empty();
        }
        Path folder = Files.readSymbolicLink(link());
        boolean own = Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                && (Files.getOwner(home()).equals(Files.getOwner(folder))
                        || Files.getOwner(folder).getName().equals("postgres"));
        return own ? Optional.of(folder) : Optional.empty();
    }

    void register(Path folder) throws IOException {
        clear();
        Files.createSymbolicLink(link(), folder);
    }

    void clear() throws IOException {
        Files.deleteIfExists(link());
    }

    private Path home() {
        return data.resolve(command + "-demo");
    }

    /** The link to the demo's folder. */
    public Path link() {
        return home().resolve("folder");
    }
}
