package datapunk.lake.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Files that are expensive to make, shared by all JVMs of a run of {@code ./lake test}. */
public final class RunFolder {
    private RunFolder() {}

    /** Writes the files of a folder. */
    @FunctionalInterface
    public interface Preparation {
        void fill(Path folder) throws IOException;
    }

    /** Returns the folder of this name. The first caller fills it, while the others wait. */
    public static synchronized Path prepare(String name, Preparation preparation) {
        String shared = System.getenv(TestServers.HOME);
        Path home = shared == null ? TestHome.ofThisJvm() : Path.of(shared);
        Path folder = home.resolve(name);
        Path done = home.resolve(name + ".done");
        try (var file = FileChannel.open(
                        home.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = file.lock()) {
            if (Files.notExists(done)) {
                preparation.fill(Files.createDirectories(folder));
                Files.createFile(done);
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
