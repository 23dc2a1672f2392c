package datapunk.lake.app.cli.cluster;

import datapunk.lake.app.cli.demo.DemoRegistry;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.cluster.control.NodeChanges;
import datapunk.lake.cluster.setup.ClusterSetup;
import datapunk.lake.cluster.spec.ClusterFile;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that write the hosts' files. */
final class SetupCommands {
    private SetupCommands() {}

    @Command(
            name = "init",
            description = "Write each host's configuration, secrets and systemd units from a cluster file.",
            footer =
                    "If the file does not exist, an example is written. Run the command again after changing the file.")
    static final class Init implements Callable<Integer> {
        @Mixin
        private GlobalOptions options = new GlobalOptions();

        @Parameters(arity = "0..1", paramLabel = "FILE", description = "Default: cluster.yml.")
        private Path file = Path.of(ClusterFile.NAME);

        @Override
        public Integer call() throws IOException {
            Terminal out = options.terminal();
            if (!Files.exists(file)) {
                ClusterSetup.writeExample(file);
                out.say("Wrote an example to " + file + ". Enter your hosts' addresses, then run: "
                        + CommandName.with("cluster init " + CommandName.quoted(file)));
                if (options.json) {
                    System.out.println(JsonObject.of("example", file.toString()).encode());
                }
                return 0;
            }
            var setup = new ClusterSetup(file);
            HostSettings.check(setup.spec());
            setup.init();
            out.say("Wrote the files of each host. Unpack the release archive into "
                    + setup.spec().software().lakeHome() + " on the hosts, then install their files:");
            report(options, setup, setup.membership().names());
            out.say("Keep the folder secrets beside " + file + " private, and back it up: you need it to add hosts"
                    + " and to read the archive.");
            return 0;
        }
    }

    @Command(name = "add-node", description = "Add a host that you have entered in the cluster file.")
    static final class AddNode implements Callable<Integer> {
        @Mixin
        private ClusterOptions options = new ClusterOptions();

        @Parameters(paramLabel = "HOST", description = "The host's name.")
        private String host = "";

        @Override
        public Integer call() throws IOException, InterruptedException {
            return options.run(client -> {
                ClusterSetup setup = setup(options);
                new NodeChanges(client, setup).add(host);
                options.global
                        .terminal()
                        .say("Added " + host + ". Install the files in this order, so that all hosts know it before it"
                                + " can become the primary:");
                report(
                        options.global,
                        setup,
                        setup.membership().names().stream()
                                .sorted((a, b) -> Boolean.compare(a.equals(host), b.equals(host)))
                                .toList());
                return 0;
            });
        }
    }

    @Command(name = "remove-node", description = "Remove a host that is stopped or lost. Its data is not touched.")
    static final class RemoveNode implements Callable<Integer> {
        @Mixin
        private ClusterOptions options = new ClusterOptions();

        @Parameters(paramLabel = "HOST", description = "The host's name.")
        private String host = "";

        @Override
        public Integer call() throws IOException, InterruptedException {
            return options.run(client -> {
                ClusterSetup setup = setup(options);
                new NodeChanges(client, setup).remove(host);
                Terminal out = options.global.terminal();
                boolean listed = setup.spec().hosts().stream().map(Host::name).anyMatch(host::equals);
                out.say("Removed " + host + ". Its disk still holds your data and the cluster's secrets, so erase it.");
                out.say(
                        listed
                                ? "Add its replacement with: " + CommandName.with("cluster add-node " + host)
                                : "Update the other hosts:");
                report(
                        options.global,
                        setup,
                        listed ? List.of() : setup.membership().names());
                return 0;
            });
        }
    }

    private static ClusterSetup setup(ClusterOptions options) throws IOException {
        Path file = options.file();
        if (new DemoRegistry(options.global.config().data(), "cluster")
                .running()
                .filter(file::startsWith)
                .isPresent()) {
            throw new CommandException("The demo has a fixed set of hosts. To change another cluster, use --file.");
        }
        var setup = new ClusterSetup(file);
        HostSettings.check(setup.spec());
        return setup;
    }

    private static void report(GlobalOptions options, ClusterSetup setup, List<String> names) {
        Terminal out = options.terminal();
        var folders = new JsonObject();
        for (String name : names) {
            String address =
                    setup.membership().recorded(name).orElseThrow().host(name).address();
            folders.put(name, setup.hostFolder(name).toString());
            out.say("  scp -pr " + CommandName.quoted(setup.hostFolder(name)) + " " + address + ":lake-host && ssh -t "
                    + address + " 'sudo sh lake-host/install.sh; rm -r lake-host'");
        }
        if (options.json) {
            System.out.println(JsonObject.of("hosts", folders).encode());
        }
    }
}
