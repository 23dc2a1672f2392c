package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the status of the lake. */
@Command(name = "status", description = "Show whether the lake is running, its health and how much data it holds.")
final class StatusCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Override
    public Integer call() {
        LakeConfig config = options.config();
        List<RunningProcess> processes = RunningProcess.all(config.data());
        if (processes.isEmpty()) {
            options.terminal()
                    .say("No lake is running in " + config.data() + ". Start it with: " + CommandName.with("up"));
            if (options.json) {
                System.out.println(new JsonObject().put("running", false).encode());
            }
            return 1;
        }
        RunningProcess first = processes.getFirst();
        try (var lake = new LakeClient(first.url(), first.key())) {
            JsonObject health = lake.health();
            Optional<JsonObject> summary = summary(lake);
            JsonArray all = all(processes, health.getString("status"));
            print(first, health, summary);
            printJoined(all);
            if (options.json) {
                System.out.println(new JsonObject()
                        .put("running", true)
                        .put("port", first.port())
                        .put("pid", first.pid())
                        .put("processes", all)
                        .put("health", health)
                        .put("summary", summary.orElse(null))
                        .encode());
            }
            return "down".equals(health.getString("status")) ? 1 : 0;
        }
    }

    /** One entry per process. @param status of the first */
    private static JsonArray all(List<RunningProcess> processes, String status) {
        var all = new JsonArray();
        for (RunningProcess one : processes) {
            all.add(new JsonObject()
                    .put("url", one.listening().toString())
                    .put("port", one.port())
                    .put("pid", one.pid())
                    .put("role", one.joined() ? "joined" : "main")
                    .put("status", all.isEmpty() ? status : status(one)));
        }
        return all;
    }

    private static String status(RunningProcess one) {
        try (var lake = new LakeClient(one.url(), one.key())) {
            return lake.health().getString("status");
        } catch (LakeClientException e) {
            return "silent";
        }
    }

    /** Prints the processes after the first. */
    private void printJoined(JsonArray all) {
        for (int i = 1; i < all.size(); i++) {
            JsonObject one = all.getJsonObject(i);
            options.terminal()
                    .say(one.getString("url") + "  " + one.getString("status") + "  (process " + one.getLong("pid")
                            + ", joined)");
        }
    }

    /** How much is in the lake; empty while the database is away. */
    private static Optional<JsonObject> summary(LakeClient lake) {
        try {
            return Optional.of(lake.summary());
        } catch (LakeClientException e) {
            return Optional.empty();
        }
    }

    private void print(RunningProcess runningProcess, JsonObject health, Optional<JsonObject> summary) {
        Terminal out = options.terminal();
        out.say(runningProcess.listening() + "  " + health.getString("status") + "  (process " + runningProcess.pid()
                + ")");
        for (Object o : health.getJsonArray("parts")) {
            if (o instanceof JsonObject part) {
                out.say(String.format(
                        Locale.ROOT,
                        "  %-10s %-9s %s",
                        part.getString("name"),
                        part.getString("status"),
                        part.getString("detail")));
            }
        }
        summary.ifPresentOrElse(
                known -> print(out, known), () -> out.say("  The points cannot be counted at the moment."));
    }

    private static void print(Terminal out, JsonObject summary) {
        out.say(String.format(
                Locale.ROOT,
                "  %,d %s on %s%s",
                summary.getLong("fixes"),
                summary.getLong("fixes") == 1 ? "point" : "points",
                TextFormat.number(summary.getLong("days"), "day"),
                summary.getString("first") == null
                        ? ""
                        : ", " + summary.getString("first").substring(0, 10) + " to "
                                + summary.getString("last").substring(0, 10)));
    }
}
