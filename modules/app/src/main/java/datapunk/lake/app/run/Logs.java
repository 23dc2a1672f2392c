package datapunk.lake.app.run;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.monitor.logs.LogFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The log of this process. */
public final class Logs {
    private Logs() {}

    /** Writes all logs of this process to files under the data folder. */
    public static void toFiles(LakeConfig config, StartMode startMode) {
        Umask.ownerOnly();
        try {
            LogFiles.open(config.data(), config.monitoring().logs(), startMode != StartMode.FIRST);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void notice(String sentence) {
        Logger.getLogger(Logs.class.getName()).warning(() -> "event=setting-passed-over detail=\"" + sentence + "\"");
    }

    static void stopFailed(Exception e) {
        Logger.getLogger(Logs.class.getName()).log(Level.WARNING, "event=stop-failed", e);
    }
}
