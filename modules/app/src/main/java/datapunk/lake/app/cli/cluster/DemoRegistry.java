package datapunk.lake.app.cli.cluster;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.servers.FolderLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Lets other commands find the demo. Its files are in a temporary folder, because their paths must be short, and the
 * data folder holds a link to it.
 */
record DemoRegistry(Path data) {
    /** Held for as long as the demo runs. */
    FolderLock lock() {
        return FolderLock.tryAcquire(home())
                .orElseThrow(() -> new CommandException(
                        "The demo is running already. Show it with: " + CommandName.with("cluster status")));
    }

    /** The folder of the demo that is running. */
    Optional<Path> running() throws IOException {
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
        return data.resolve("cluster-demo");
    }

    private Path link() {
        return home().resolve("folder");
    }
}
