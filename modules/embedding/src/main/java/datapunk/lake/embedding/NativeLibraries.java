package datapunk.lake.embedding;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Loads native libraries from the jar. Each is extracted to a private file, loaded and deleted at once, so processes
 * share nothing and a kill leaves nothing behind. A kill during extraction leaves one file, which a later load removes.
 */
final class NativeLibraries {
    private static final System.Logger LOG = System.getLogger(NativeLibraries.class.getName());
    private static final String PREFIX = "lake-native-";
    private static final Duration ABANDONED_AFTER = Duration.ofMinutes(10);
    private static final Set<String> LOADED = new HashSet<>();

    private NativeLibraries() {}

    /** Tries the temporary folder, then the data folder: either may be full or mounted with {@code noexec}. */
    static synchronized void load(Platform platform, Path dataFolder) {
        List<String> problems = new ArrayList<>();
        for (Path folder : List.of(Path.of(System.getProperty("java.io.tmpdir")), dataFolder)) {
            removeAbandoned(folder);
            try {
                for (String library : platform.libraries()) {
                    if (!LOADED.contains(library)) {
                        extractAndLoad(library, folder.toAbsolutePath());
                        LOADED.add(library);
                    }
                }
                return;
            } catch (IOException | UnsatisfiedLinkError e) {
                problems.add(folder + " (" + Messages.reason(e).replaceAll("\\S*" + PREFIX + "\\S*: ", "") + ")");
            }
        }
        throw new ModelException(
                "Cannot load the native libraries for search by meaning from " + String.join(" or ", problems)
                        + ". One of these folders needs 20 MB of free space and must not be mounted with noexec."
                        + " Linux needs libstdc++ and glibc 2.34 or newer.",
                null);
    }

    private static void extractAndLoad(String resource, Path folder) throws IOException {
        Path file = Files.createTempFile(folder, PREFIX, "-" + Path.of(resource).getFileName());
        try (InputStream in = NativeLibraries.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IOException("the jar has no " + resource);
            }
            try (var out = Files.newOutputStream(file)) {
                in.transferTo(out);
            }
            System.load(file.toString());
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static void removeAbandoned(Path folder) {
        Instant limit = Instant.now().minus(ABANDONED_AFTER);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, PREFIX + "*")) {
            for (Path file : files) {
                if (Files.isWritable(file)
                        && Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS)
                                .toInstant()
                                .isBefore(limit)) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            LOG.log(Level.DEBUG, "Cannot remove abandoned libraries from " + folder, e);
        }
    }
}
