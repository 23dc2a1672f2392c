package datapunk.lake.app.cli.imports;

import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.client.MediaClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.ShutdownHook;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Waits after an import until the lake has copied its files, so that the summary can say which of them may be deleted. */
record FileWait(LakeClient lake, Terminal out) {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);

    /**
     * Returns the import report as it is afterwards.
     *
     * @param isLakeEnding whether the lake ends with this command. Its media must then be located too, or a backup would
     *     not find them.
     */
    JsonObject await(JsonObject ledger, boolean isLakeEnding) {
        if (!ledger.containsKey("inputs")) {
            return ledger;
        }
        String id = ledger.getString("id");
        String interrupted = "The records are imported. Keep your files for now: the lake continues with them "
                + (isLakeEnding ? "at its next start." : "in the background.");
        try (var _ = new ShutdownHook(() -> out.say(interrupted))) {
            poll(id, isLakeEnding);
            return lake.ledger(id);
        } catch (LakeClientException e) {
            out.say(interrupted + " " + e.getMessage());
            return ledger;
        }
    }

    private void poll(String id, boolean isLakeEnding) {
        String said = "";
        for (long pause = FIRST_PAUSE.toNanos(); ; pause = Math.min(2 * pause, LONGEST_PAUSE.toNanos())) {
            JsonObject status = new MediaClient(lake).status(id);
            boolean isCopying = status.getLong("uncopiedFiles") > 0;
            if (!isCopying && !(isLakeEnding && status.getBoolean("locating"))) {
                return;
            }
            if (status.containsKey("problem")) {
                out.say("The lake could not finish with the imported files, and will try again: "
                        + TextFormat.printable(status.getString("problem")));
                return;
            }
            String step = isCopying
                    ? "Copying the imported files into the lake."
                    : "Locating the files of photos, documents and emails.";
            if (pause == LONGEST_PAUSE.toNanos() && !step.equals(said)) {
                out.say(step);
                said = step;
            }
            LockSupport.parkNanos(pause);
        }
    }
}
