package datapunk.lake.monitor.logs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.FileHandler;
import java.util.logging.Handler;
import java.util.logging.Logger;

/** Sends the log of this process to rotated files. */
public final class LogFiles {
    private LogFiles() {}

    /** The folder of the logs in a data folder. */
    public static Path folder(Path data) {
        return data.resolve("logs");
    }

    /**
     * Writes to {@code lake.N.log} from now on, where N is 0 for the current file.
     *
     * @param joined whether to write to {@code lake-joined.M.N.log} instead, where M is the number of this process
     */
    public static void open(Path data, LogConfig config, boolean joined) throws IOException {
        String folder = Files.createDirectories(folder(data)).toString().replace("%", "%%");
        String name = joined ? "/lake-joined.%u.%g.log" : "/lake.%g.log";
        Logger root = Logger.getLogger("");
        for (Handler handler : root.getHandlers()) {
            root.removeHandler(handler);
            handler.close();
        }
        var handler = new FileHandler(folder + name, config.fileBytes(), config.files(), true);
        handler.setFormatter(new LogFormat(config.json()));
        handler.setEncoding("UTF-8");
        root.addHandler(handler);
        LogLevels.set(config.level());
    }
}
