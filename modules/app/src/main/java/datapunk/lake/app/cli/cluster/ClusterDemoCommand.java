package datapunk.lake.app.cli.cluster;

import datapunk.lake.app.cli.demo.DemoRegistry;
import datapunk.lake.app.cli.demo.DemoRun;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.local.LocalCluster;
import datapunk.lake.cluster.local.LocalHost;
import datapunk.lake.cluster.local.Programs;
import datapunk.lake.cluster.status.Assessment;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Runs a throwaway cluster on this machine and reports what happens to it. */
@Command(
        name = "demo",
        description = "Run three database hosts and two lake processes on this machine, to try a failover.",
        synopsisSubcommandLabel = "[COMMAND]",
        footer = "The demo does not touch your lake. Its data is deleted when you stop it with Ctrl-C.")
final class ClusterDemoCommand implements Callable<Integer>, DemoRun.Demo {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    /** The first write of a lake can time out while five hosts share this machine. */
    private static final int DEVICE_ATTEMPTS = 6;

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Programs.require();
        new DemoRun(new DemoRegistry(options.config().data(), "cluster"), options.terminal())
                .run(this, CommandName.with("cluster status"));
        return 0;
    }

    @Override
    public void run(Path folder) throws IOException, InterruptedException {
        var demo = new DemoCluster(folder);
        demo.init();
        ClusterOptions.run(demo.local().file(), client -> run(demo, client));
    }

    @Override
    public void stop(Path folder) throws IOException {
        new DemoCluster(folder).stop();
    }

    private int run(DemoCluster demo, ClusterClient client) throws IOException, InterruptedException {
        Terminal out = options.terminal();
        out.say("Starting a cluster in " + demo.folder());
        out.say("  three hosts with etcd, Patroni, PostgreSQL and Redis …");
        demo.local().startServers(client);
        out.say("  two lake processes …");
        List<RunningProcess> lakes = demo.startLakes(client);
        List<URI> urls = lakes.stream().map(RunningProcess::address).toList();
        try (var sender = new DemoSender(urls, deviceKey(lakes.getFirst()))) {
            announce(demo, urls);
            String shown = "";
            while (true) {
                ClusterStatus status = Assessment.of(client);
                String summary = ClusterText.summary(status);
                if (!summary.equals(shown)) {
                    shown = summary;
                    out.say(LocalTime.now(ZoneId.systemDefault()).format(TIME) + "  " + summary + "; "
                            + (status.isWritable() ? sender.countAndCompare() : sender.count()));
                }
                TimeUnit.SECONDS.sleep(1);
            }
        }
    }

    private static String deviceKey(RunningProcess lake) {
        try (var client = new LakeClient(lake.url(), lake.key())) {
            for (int attempt = 1; ; attempt++) {
                try {
                    return client.devices("POST", "", JsonObject.of("name", "Demo phone"))
                            .getString("key");
                } catch (LakeClientException e) {
                    if (attempt == DEVICE_ATTEMPTS || !e.retryable()) {
                        throw e;
                    }
                }
            }
        }
    }

    private void announce(DemoCluster demo, List<URI> urls) {
        Terminal out = options.terminal();
        out.say("");
        urls.forEach(url -> out.say("  Watch:  " + url.resolve("/#/cluster")));
        out.say("");
        out.say("A simulated phone sends two points a second. In another terminal, try:");
        out.say("  " + CommandName.with("cluster demo kill") + "     kill the primary's host");
        out.say("  " + CommandName.with("cluster demo start") + "    start it again");
        out.say("  " + CommandName.with("cluster status"));
        out.say("Press Ctrl-C to stop.");
        out.say("");
        if (options.json) {
            System.out.println(JsonObject.of(
                            "file", demo.local().file().toString(),
                            "urls", urls.stream().map(URI::toString).toList())
                    .encode());
        }
    }

    @Command(name = "kill", description = "Kill all processes of a demo host, as in a power cut.")
    int kill(
            @Mixin GlobalOptions options,
            @Parameters(arity = "0..1", paramLabel = "HOST", description = "Default: the primary.") @Nullable
                    String name)
            throws IOException, InterruptedException {
        LocalCluster cluster = running(options);
        return ClusterOptions.run(cluster.file(), client -> {
            String victim = Optional.ofNullable(name)
                    .or(() -> Assessment.of(client).primary().map(ClusterStatus.Node::name))
                    .orElseThrow(() -> new CommandException("There is no primary at the moment. Name a host."));
            cluster.host(victim).kill();
            return done(options, "killed", List.of(victim));
        });
    }

    @Command(name = "start", description = "Start a killed demo host again.")
    int start(
            @Mixin GlobalOptions options,
            @Parameters(arity = "0..1", paramLabel = "HOST", description = "Default: all hosts.") @Nullable String name)
            throws IOException {
        LocalCluster cluster = running(options);
        List<LocalHost> hosts = (name == null ? cluster.hosts() : List.of(cluster.host(name)))
                .stream().filter(host -> !host.isRunning()).toList();
        hosts.forEach(LocalHost::start);
        return done(options, "started", hosts.stream().map(LocalHost::name).toList());
    }

    private static int done(GlobalOptions options, String what, List<String> hosts) {
        options.terminal()
                .say(hosts.isEmpty() ? "Nothing to start." : "Host " + what + ": " + String.join(", ", hosts));
        if (options.json) {
            System.out.println(JsonObject.of(what, hosts).encode());
        }
        return 0;
    }

    private static LocalCluster running(GlobalOptions options) throws IOException {
        return new DemoRegistry(options.config().data(), "cluster")
                .running()
                .map(folder -> new DemoCluster(folder).local())
                .orElseThrow(() -> new CommandException(
                        "The demo is not running. Start it with: " + CommandName.with("cluster demo")));
    }
}
