package datapunk.lake.acceptance.support;

import datapunk.lake.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a folder in which a running lake renames and deletes files. */
public final class ChangingFolder {
    /** Computes a result from the paths below a folder. */
    public interface Inspection<T> {
        T inspect(List<Path> paths) throws IOException;
    }

    private ChangingFolder() {}

    /** The folder and everything below it. */
    public static List<Path> list(Path folder) {
        return inspect(folder, paths -> paths);
    }

    /** Starts again whenever a file vanishes. Skipping it would miss a file that was only renamed. */
    public static <T> T inspect(Path folder, Inspection<T> inspection) {
        return Await.value("no file vanishes while " + folder + " is read", () -> {
            try (Stream<Path> paths = Files.walk(folder)) {
                return Optional.of(inspection.inspect(paths.toList()));
            } catch (IOException e) {
                return emptyIfVanished(folder, e);
            } catch (UncheckedIOException e) {
                return emptyIfVanished(folder, e.getCause());
            }
        });
    }

    private static <T> Optional<T> emptyIfVanished(Path folder, IOException error) {
        if (error instanceof NoSuchFileException && Files.exists(folder)) {
            return Optional.empty();
        }
        throw new UncheckedIOException(error);
    }
}
