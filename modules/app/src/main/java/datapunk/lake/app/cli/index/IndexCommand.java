package datapunk.lake.app.cli.index;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.IndexClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.ShutdownHook;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists indexes, and runs jobs on them in the running lake. */
@Command(
        name = "index",
        description = "List, check, rebuild, add or drop indexes, or get advice on them.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class IndexCommand implements Callable<Integer> {
    /** The exit code of a check that found problems, and of advice that recommends something. */
    private static final int FINDINGS = 3;

    private static final long SHORTEST_PAUSE_MILLIS = 50;
    private static final long LONGEST_PAUSE_MILLIS = 1000;

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Override
    public Integer call() {
        return list(shared, false, null);
    }

    @Command(name = "list", description = "List indexes with their size, use, bloat, backlog and status.")
    int list(
            @Mixin GlobalOptions options,
            @Option(names = "--long", description = "Also show each index's purpose and definition.") boolean isLong,
            @Parameters(paramLabel = "NAME", arity = "0..*", description = "Show only these indexes, as with --long.")
                    @Nullable
                    List<String> names) {
        options.json |= shared.json;
        try (var lake = options.requireRunning()) {
            JsonObject overview = new IndexClient(lake).overview();
            if (names != null) {
                overview.put("indexes", select(overview.getJsonArray("indexes"), names));
            }
            var text = new IndexText(options.terminal().width());
            print(options, overview, text.list(overview, isLong || names != null));
        }
        return 0;
    }

    private static JsonArray select(JsonArray indexes, List<String> names) {
        return new JsonArray(names.stream()
                .map(name -> EditClient.objects(indexes)
                        .filter(index -> name.equals(index.getString("name")))
                        .findFirst()
                        .orElseThrow(() -> new CommandException("Unknown index \"" + name + "\". List indexes with: "
                                + CommandName.with("index list"))))
                .toList());
    }

    @Command(name = "check", description = "Compare indexes with the data. Exits with 3 if one is missing or damaged.")
    int check(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", arity = "0..*", description = "The indexes to check; all by default.")
                    @Nullable
                    List<String> names) {
        return run(options, client -> client.start("check", Objects.requireNonNullElse(names, List.of()), false));
    }

    @Command(
            name = "advise",
            description = "Find indexes to add, rebuild or drop. Exits with 3 if there is a recommendation.")
    int advise(@Mixin GlobalOptions options) {
        return run(options, client -> client.start("advise", List.of(), false));
    }

    @Command(
            name = "rebuild",
            description = {
                "Rebuild indexes, or recreate missing ones, while the lake stays in use.",
                "Example: ${sys:lake.command:-./lake} index rebuild item_time map"
            })
    int rebuild(
            @Mixin GlobalOptions options,
            @Option(names = "--all", description = "Rebuild all indexes.") boolean all,
            @Parameters(paramLabel = "NAME", arity = "0..*", description = "The indexes to rebuild.") @Nullable
                    List<String> names) {
        if (all == (names != null)) {
            throw new UsageException("Either name the indexes to rebuild, or use --all. To find damaged ones, run: "
                    + CommandName.with("index check"));
        }
        return run(options, client -> client.start("rebuild", Objects.requireNonNullElse(names, List.of()), all));
    }

    @Command(name = "add", description = "Add optional indexes. The list shows them as available.")
    int add(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", arity = "1..*", description = "The indexes to add.") List<String> names) {
        return run(options, client -> client.start("add", names, false));
    }

    @Command(name = "drop", description = "Drop optional, custom or leftover indexes. Required ones cannot be dropped.")
    int drop(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", arity = "1..*", description = "The indexes to drop.") List<String> names) {
        return run(options, client -> client.start("drop", names, false));
    }

    @Command(name = "cancel", description = "Cancel the running index job.")
    int cancel(@Mixin GlobalOptions options) {
        options.json |= shared.json;
        try (var lake = options.requireRunning()) {
            var client = new IndexClient(lake);
            JsonObject overview = client.overview();
            JsonObject job = overview.getJsonObject("job");
            if (job == null || !isRunning(job)) {
                throw new CommandException(
                        overview.getValue("running") == null
                                ? "No index job is running."
                                : "The index job is running in another process. Cancel it there.");
            }
            report(options, follow(client, client.cancel(job.getString("id")), options.terminal()));
        }
        return 0;
    }

    private int run(GlobalOptions options, Function<IndexClient, JsonObject> start) {
        options.json |= shared.json;
        try (var lake = options.requireRunning()) {
            var client = new IndexClient(lake);
            JsonObject job = follow(client, start.apply(client), options.terminal());
            report(options, job);
            if (!job.getString("state").equals("done")) {
                return 1;
            }
            return IndexText.actionable(job).isEmpty() ? 0 : FINDINGS;
        }
    }

    private static JsonObject follow(IndexClient client, JsonObject started, Terminal out) {
        String interrupted = "The job continues in the lake. Cancel it with: " + CommandName.with("index cancel");
        JsonObject job = started;
        try (var _ = new ShutdownHook(() -> out.say(interrupted))) {
            for (long pause = SHORTEST_PAUSE_MILLIS;
                    isRunning(job);
                    pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
                out.progress(TextFormat.line(IndexText.progress(job), out.width() - 1));
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pause));
                job = client.job(job.getString("id"));
            }
        } finally {
            out.finish();
        }
        return job;
    }

    private static boolean isRunning(JsonObject job) {
        return job.getString("state").equals("running");
    }

    private static void report(GlobalOptions options, JsonObject job) {
        print(options, job, new IndexText(options.terminal().width()).result(job));
        if (job.getString("error") != null) {
            System.err.println("lake: " + TextFormat.printable(job.getString("error")));
        }
    }

    private static void print(GlobalOptions options, JsonObject json, List<String> lines) {
        if (options.json) {
            System.out.println(json.encode());
        } else {
            lines.forEach(options.terminal()::say);
        }
    }
}
