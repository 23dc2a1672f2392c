package datapunk.lake.app.cli.shard;

import datapunk.lake.app.cli.demo.DemoRegistry;
import datapunk.lake.app.cli.demo.DemoRun;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.shard.DemoShards.Member;
import datapunk.lake.app.client.MapLink;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.RunningProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** Runs three throwaway shards on this machine, and starts one again after the user has stopped it. */
@Command(
        name = "demo",
        description = "Run three shards on this machine, with five members in different regions.",
        footer = "The demo does not touch your lake. Its data is deleted when you stop it with Ctrl-C.")
final class ShardDemoCommand implements Callable<Integer>, DemoRun.Demo {
    private static final int OUTAGE_SECONDS = 30;

    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @ParentCommand
    private ShardCommand parent = new ShardCommand();

    /** A lake has stopped, or it is time to start it again. */
    private record Event(DemoLake lake, boolean isRestartDue) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        options.json |= parent.wantsJson();
        var registry = new DemoRegistry(options.config().data(), "shard");
        new DemoRun(registry, options.terminal())
                .run(this, new DemoLake(registry.link(), DemoShards.COORDINATOR).suggest("shard"));
        return 0;
    }

    @Override
    public void run(Path folder) throws IOException, InterruptedException {
        Terminal out = options.terminal();
        // PostgreSQL may run as another user. Each lake makes its own folder private.
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
        out.say("Starting three lakes in " + folder + ", each with its own PostgreSQL and Redis …");
        var shards = new DemoShards(startLakes(folder));
        out.say("Joining them as shards …");
        JsonObject status = shards.join();
        out.say("Adding five members, each with two weeks of sample data …");
        List<Member> members = shards.addMembers(folder.resolve("samples"), out);
        out.say("");
        new ShardPrinter(out).printStrategy(status);
        announce(folder, shards, members);
        restartStoppedLakes(shards);
    }

    private Map<String, RunningProcess> startLakes(Path folder) throws IOException, InterruptedException {
        Map<DemoLake, Process> launched = new LinkedHashMap<>();
        for (DemoLake lake : listLakes(folder)) {
            launched.put(lake, launch(lake, 0));
        }
        Map<String, RunningProcess> running = new HashMap<>();
        for (Map.Entry<DemoLake, Process> lake : launched.entrySet()) {
            running.put(lake.getKey().name(), lake.getKey().awaitStart(lake.getValue()));
        }
        return running;
    }

    private void announce(Path folder, DemoShards shards, List<Member> members) {
        Terminal out = options.terminal();
        var coordinator = new DemoLake(folder, DemoShards.COORDINATOR);
        RunningProcess process = shards.lake(coordinator.name());
        String link;
        try (var client = shards.connect(coordinator.name(), Optional.empty())) {
            link = MapLink.ask(process, client).url();
        }
        String row = "  %-13s  %-7s  %s";
        out.say("");
        out.say("Each link signs in once. Use a private window for a second account on the same shard.");
        out.say(row.formatted("Administrator", coordinator.name(), link));
        members.forEach(member -> out.say(row.formatted(member.name(), member.shard(), member.link())));
        out.say("The administrator's Cluster page shows the shards. For a new link, run:");
        out.say("  " + coordinator.suggest("link"));
        out.say("");
        out.say("In another terminal, list the shards and add a member in Toronto:");
        out.say("  " + coordinator.suggest("shard"));
        out.say("  " + coordinator.suggest("accounts add Ben --home 43.65,-79.38"));
        out.say("Move a member to another shard, and then see the plan that would move her back:");
        out.say("  " + coordinator.suggest("shard move Anna america --leave-server-files"));
        out.say("  " + coordinator.suggest("shard plan"));
        Member remote = members.getLast();
        out.say("Query the data of " + remote.name() + " at the address of " + coordinator.name()
                + ", which forwards it:");
        out.say("  curl -i -H 'Authorization: Bearer " + remote.token() + "' " + process.address() + "/api/summary");
        out.say("Stop " + remote.shard() + " and repeat the query. Only its own members get 503:");
        out.say("  " + new DemoLake(folder, remote.shard()).suggest("stop"));
        out.say("");
        out.say("Press Ctrl-C to stop.");
        if (options.json) {
            printJson(folder, shards, link, members);
        }
    }

    private static void printJson(Path folder, DemoShards shards, String link, List<Member> members) {
        List<JsonObject> lakes = DemoShards.NAMES.stream()
                .map(name -> JsonObject.of(
                        "name", name,
                        "url", shards.lake(name).address().toString(),
                        "data", folder.resolve(name).toString()))
                .toList();
        List<JsonObject> accounts = members.stream()
                .map(one -> JsonObject.of(
                        "name", one.name(), "shard", one.shard(), "link", one.link(), "token", one.token()))
                .toList();
        System.out.println(JsonObject.of("link", link, "shards", lakes, "members", accounts)
                .encode());
    }

    private void restartStoppedLakes(DemoShards shards) throws IOException, InterruptedException {
        Terminal out = options.terminal();
        while (true) {
            Event event = events.take();
            DemoLake lake = event.lake();
            if (event.isRestartDue()) {
                lake.awaitStart(launch(lake, shards.lake(lake.name()).port()));
                out.say("The shard " + lake.name() + " is running again.");
            } else {
                out.say("The shard " + lake.name() + " has stopped. It starts again in " + OUTAGE_SECONDS
                        + " seconds.");
                CompletableFuture.delayedExecutor(OUTAGE_SECONDS, TimeUnit.SECONDS)
                        .execute(() -> events.add(new Event(lake, true)));
            }
        }
    }

    private Process launch(DemoLake lake, int port) throws IOException {
        Process process = lake.launch(port);
        var _ = process.onExit().thenRun(() -> events.add(new Event(lake, false)));
        return process;
    }

    @Override
    public void stop(Path folder) throws InterruptedException {
        for (DemoLake lake : listLakes(folder)) {
            lake.stop();
        }
    }

    private static List<DemoLake> listLakes(Path folder) {
        return DemoShards.NAMES.stream().map(name -> new DemoLake(folder, name)).toList();
    }
}
