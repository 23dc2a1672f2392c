package datapunk.lake.app.run;

import datapunk.lake.servers.ProcessLiveness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Properties;

/**
 * A process that is going to make the lake run: a server that is still starting, or a launcher, which restarts its
 * server after a crash. Each has a file {@code run/PID.starter}; {@code serve.sh} writes that of a launcher.
 *
 * @param port the port of the server that has crashed, if one has
 */
public record Starter(long pid, OptionalInt port) {
    private static final String ENDING = ".starter";

    /** The file of this process. */
    public record Announcement(Path file) implements AutoCloseable {
        @Override
        public void close() {
            file.toFile().delete();
        }
    }

    /** Lists this process until the result is closed. */
    public static Announcement announce(Path data) {
        long pid = ProcessHandle.current().pid();
        Path file = data.resolve(RunningProcess.FOLDER).resolve(pid + ENDING);
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, "start=" + ProcessLiveness.start(pid) + "\n");
        } catch (IOException _) {
            // The start explains what is wrong with the folder.
        }
        return new Announcement(file);
    }

    /** Lists the living ones of a data folder, and deletes the files of the others. */
    public static List<Starter> list(Path data) {
        List<Starter> found = new ArrayList<>();
        Path folder = data.resolve(RunningProcess.FOLDER);
        if (!Files.isDirectory(folder)) {
            return found;
        }
        try (var files = Files.newDirectoryStream(folder, Starter::isNote)) {
            for (Path file : files) {
                long pid = Long.parseLong(file.getFileName().toString().replace(ENDING, ""));
                Properties note = read(file);
                if (!ProcessLiveness.isAlive(pid)) {
                    file.toFile().delete();
                } else if (ProcessLiveness.start(pid).equals(note.getProperty("start"))) {
                    String port = note.getProperty("port");
                    found.add(new Starter(
                            pid, port == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(port))));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    private static boolean isNote(Path file) {
        return file.getFileName().toString().matches("\\d{1,18}\\" + ENDING);
    }

    private static Properties read(Path file) throws IOException {
        var note = new Properties();
        try (var in = Files.newBufferedReader(file)) {
            note.load(in);
        } catch (NoSuchFileException _) {
            // Its process has just ended or finished starting.
        }
        return note;
    }
}
