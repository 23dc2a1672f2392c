package datapunk.lake.app.cli.cluster;

import datapunk.lake.app.cli.options.DeletionGuard;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.cluster.control.Doctor;
import datapunk.lake.cluster.control.Operations;
import datapunk.lake.cluster.status.Assessment;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows and manages a cluster. It talks to the cluster's services, so no lake process has to run. */
@Command(
        name = "cluster",
        description = "Set up and manage hosts that survive the loss of any one of them.",
        synopsisSubcommandLabel = "[COMMAND]",
        subcommands = {
            ClusterDemoCommand.class,
            SetupCommands.Init.class,
            SetupCommands.AddNode.class,
            SetupCommands.RemoveNode.class
        })
public final class ClusterCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        return status(options);
    }

    @Command(name = "status", description = "Show roles, quorum, lag, slots and archive. Exits with 1 if writes fail.")
    int status(@Mixin ClusterOptions options) throws IOException, InterruptedException {
        return options.run(client -> {
            ClusterStatus status = Assessment.of(client);
            print(options, status);
            return status.isWritable() ? 0 : 1;
        });
    }

    @Command(name = "switchover", description = "Make a standby the primary. Writes pause for a few seconds.")
    int switchover(
            @Mixin ClusterOptions options,
            @Parameters(arity = "0..1", paramLabel = "HOST", description = "Default: the synchronous standby.")
                    @Nullable
                    String host)
            throws IOException, InterruptedException {
        return change(options, "Switching over", cluster -> cluster.switchover(Optional.ofNullable(host)));
    }

    @Command(name = "reinit", description = "Replace a standby's data with a new copy from the primary.")
    int reinit(
            @Mixin ClusterOptions options,
            @Parameters(paramLabel = "HOST", description = "The standby.") String host,
            @Mixin DeletionGuard guard)
            throws IOException, InterruptedException {
        return change(options, "Checking the cluster", cluster -> {
            cluster.checkReinit(host);
            confirm(options, guard, host, "This deletes the copy of the database on " + host + ".");
            options.global.terminal().say("Copying. This continues on the host if you press Ctrl-C …");
            return cluster.reinit(host);
        });
    }

    @Command(name = "promote", description = "Force a standby to become the primary. This can lose acknowledged data.")
    int promote(
            @Mixin ClusterOptions options,
            @Parameters(paramLabel = "HOST", description = "The standby.") String host,
            @Mixin DeletionGuard guard)
            throws IOException, InterruptedException {
        return change(options, "Checking the cluster", cluster -> {
            cluster.checkPromotion(host);
            confirm(
                    options,
                    guard,
                    host,
                    "Acknowledged writes that " + host + " has not received will be lost permanently.");
            return cluster.promote(host);
        });
    }

    private static void confirm(ClusterOptions options, DeletionGuard guard, String host, String warning) {
        guard.confirm(options.global, () -> {
            options.global.terminal().say(warning);
            return JsonObject.of("host", host);
        });
    }

    @Command(name = "pause", description = "Turn automatic failover off, for maintenance.")
    int pause(@Mixin ClusterOptions options) throws IOException, InterruptedException {
        return change(options, "Pausing", cluster -> cluster.pause(true));
    }

    @Command(name = "resume", description = "Turn automatic failover on again.")
    int resume(@Mixin ClusterOptions options) throws IOException, InterruptedException {
        return change(options, "Resuming", cluster -> cluster.pause(false));
    }

    @Command(name = "apply", description = "Apply the cluster file's durability and parameters to the running cluster.")
    int apply(@Mixin ClusterOptions options) throws IOException, InterruptedException {
        return change(options, "Applying", Operations::apply);
    }

    @Command(name = "doctor", description = "Check for unsafe settings and faults. Exits with 1 if there are any.")
    int doctor(@Mixin ClusterOptions options) throws IOException, InterruptedException {
        return options.run(client -> {
            Doctor.Findings found = Doctor.examine(client);
            Terminal out = options.global.terminal();
            found.problems().forEach(problem -> out.say("  problem  " + problem.message()));
            found.advice().forEach(advice -> out.say("  advice   " + advice.message()));
            boolean ok = found.problems().isEmpty();
            if (ok) {
                out.say("No problems found.");
            }
            if (options.global.json) {
                System.out.println(JsonObject.of(
                                "ok", ok,
                                "problems",
                                        found.problems().stream()
                                                .map(RecordJson::write)
                                                .toList(),
                                "advice",
                                        found.advice().stream()
                                                .map(RecordJson::write)
                                                .toList())
                        .encode());
            }
            return ok ? 0 : 1;
        });
    }

    private static int change(ClusterOptions options, String step, Function<Operations, ClusterStatus> operation)
            throws IOException, InterruptedException {
        return options.run(client -> {
            options.global.terminal().say(step + " …");
            print(options, operation.apply(new Operations(client)));
            return 0;
        });
    }

    private static void print(ClusterOptions options, ClusterStatus status) {
        if (options.global.json) {
            System.out.println(RecordJson.write(status).encode());
        } else {
            ClusterText.lines(status).forEach(options.global.terminal()::say);
        }
    }
}
