package datapunk.lake.testkit;

import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.PrivateRedis;
import datapunk.lake.servers.ServerException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The temporary folder of this JVM's servers, and tasks for the end of the JVM (last registered, first run). */
public final class TestHome {
    private static final Logger LOG = Logger.getLogger(TestHome.class.getName());
    private static final String PREFIX = "lake-test-";
    private static final ConcurrentLinkedDeque<Cleanup> CLEANUPS = new ConcurrentLinkedDeque<>();

    private TestHome() {}

    /** A task for the end of the JVM. */
    @FunctionalInterface
    public interface Action {
        void run() throws Exception;
    }

    private record Cleanup(String name, Action action) {}

    /** The folder, created at the first call. Also deletes the folders and servers that killed JVMs left behind. */
    public static Path ofThisJvm() {
        return Folder.PATH;
    }

    /** Runs a task when the JVM ends. */
    public static void atEnd(String name, Action action) {
        Hook.install();
        CLEANUPS.push(new Cleanup(name, action));
    }

    private static void end() {
        for (Cleanup cleanup = CLEANUPS.poll(); cleanup != null; cleanup = CLEANUPS.poll()) {
            try {
                cleanup.action().run();
            } catch (Exception e) {
                LOG.log(Level.WARNING, "event=testkit.end_failed part=" + cleanup.name(), e);
            }
        }
    }

    /** Runs {@link #end} once. */
    private static final class Hook {
        static {
            Runtime.getRuntime().addShutdownHook(new Thread(TestHome::end, "lake-test-end"));
        }

        static void install() {}
    }

    private static final class Folder {
        static final Path PATH = make();

        private static Path make() {
            try {
                clearDead(Path.of(System.getProperty("java.io.tmpdir")));
                Path made = Files.createTempDirectory(
                        PREFIX + ProcessHandle.current().pid() + "-");
                atEnd("folder", () -> FileTree.delete(made));
                return made;
            } catch (IOException e) {
                throw new UncheckedIOException("No folder for the test servers", e);
            }
        }
    }

    /** Deletes the folders in {@code parent} that killed JVMs left behind, and stops their servers. */
    static void clearDead(Path parent) throws IOException {
        List<Path> folders;
        try (var inside = Files.list(parent)) {
            folders = inside.filter(TestHome::isDead).toList();
        }
        for (Path folder : folders) {
            clear(folder);
        }
    }

    /** Another JVM that starts now may clear the same folder; what is left then is cleared by a later one. */
    private static void clear(Path folder) {
        try {
            PrivatePostgres.stopOrphan(folder);
            PrivateRedis.stopOrphan(folder);
            FileTree.delete(folder);
        } catch (IOException | UncheckedIOException | ServerException e) {
            LOG.info("event=testkit.clear_failed folder=" + folder + " reason=" + e);
        }
    }

    private static boolean isDead(Path folder) {
        String name = folder.getFileName().toString();
        if (!name.matches(PREFIX + "\\d{1,18}-.*")) {
            return false;
        }
        try {
            boolean ours = Files.getOwner(folder).getName().equals(System.getProperty("user.name"));
            long pid = Long.parseLong(name.substring(PREFIX.length(), name.indexOf('-', PREFIX.length())));
            return ours && ProcessHandle.of(pid).isEmpty();
        } catch (IOException e) {
            return false;
        }
    }
}
