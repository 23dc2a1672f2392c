package datapunk.lake.app.cli.imports;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.ShutdownHook;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Starts an import and shows its progress until it ends. */
public final class ImportRun {
    /** Message when the lake ends with this process. */
    public static final String CONTINUES_AT_START =
            "Stopping. Records imported so far are kept. The import resumes at the next start: "
                    + CommandName.with("up");

    /** What the status of an import is while it has not ended. */
    static final Set<String> RUNNING = Set.of("queued", "running", "waiting", "paused");

    private static final long SHORTEST_PAUSE = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long LONGEST_PAUSE = TimeUnit.SECONDS.toNanos(5);
    /** The ledger of many thousand files takes time, which the import needs. */
    private static final int PAUSE_PER_ANSWER = 50;

    private final LakeClient lake;
    private final Terminal out;
    private final String interruptedMessage;

    /**
     * Follows imports of this lake.
     *
     * @param interruptedMessage printed when the person does not wait for the end
     */
    public ImportRun(LakeClient lake, Terminal out, String interruptedMessage) {
        this.lake = lake;
        this.out = out;
        this.interruptedMessage = interruptedMessage;
    }

    /** The message for when the lake continues to run without this process. */
    static String continuesInLake() {
        return "The import continues in the background. Check its progress with: " + CommandName.with("imports");
    }

    /** Whether the import of this ledger has not ended. */
    static boolean isRunning(JsonObject ledger) {
        return RUNNING.contains(ledger.getString("status"));
    }

    /** Starts an import and waits for it. @param start starts it and returns its id @return the ledger at the end */
    public JsonObject follow(Function<LakeClient, String> start) {
        var current = new Object() {
            volatile String id = "";
            final CountDownLatch finished = new CountDownLatch(1);
        };
        try (var live = lake.listen(message -> {
                    JsonObject ledger = message.getJsonObject("ledger");
                    if ("progress".equals(message.getString("type")) && current.id.equals(message.getString("id"))) {
                        out.progress(message);
                    } else if (ledger != null && current.id.equals(ledger.getString("id"))) {
                        current.finished.countDown();
                    }
                });
                var shutdownHook = new ShutdownHook(() -> out.say(interruptedMessage))) {
            current.id = start.apply(lake);
            Optional<JsonObject> ledger = endedLedger(current.id);
            long pause = SHORTEST_PAUSE;
            while (ledger.isEmpty()) {
                current.finished.await(pause, TimeUnit.NANOSECONDS);
                long asked = System.nanoTime();
                ledger = endedLedger(current.id);
                pause = Math.clamp(PAUSE_PER_ANSWER * (System.nanoTime() - asked), SHORTEST_PAUSE, LONGEST_PAUSE);
            }
            out.finish();
            return ledger.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException(interruptedMessage);
        }
    }

    /**
     * The ledger, once the import has ended; empty also while the database is away, because the import waits as well.
     */
    private Optional<JsonObject> endedLedger(String id) {
        try {
            return Optional.of(lake.ledger(id)).filter(ledger -> !isRunning(ledger));
        } catch (LakeClientException e) {
            if (e.retryable()) {
                return Optional.empty();
            }
            out.finish();
            if (e.refused()) {
                throw new CommandException("The import can no longer be followed. " + e.getMessage());
            }
            throw new CommandException("Lost the connection to the lake during the import (" + e.getMessage()
                    + "). No data is lost: the import resumes in another process of the lake, or at the next start"
                    + " (" + CommandName.with("up") + "). Check its progress with: " + CommandName.with("imports"));
        }
    }
}
