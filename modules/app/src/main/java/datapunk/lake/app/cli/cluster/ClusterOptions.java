package datapunk.lake.app.cli.cluster;

import datapunk.lake.app.cli.demo.DemoRegistry;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.net.SystemResolver;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.spec.ClusterFile;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Chooses the cluster that a command acts on. */
final class ClusterOptions {
    @Mixin
    GlobalOptions global = new GlobalOptions();

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "The cluster file. Default: this host's, else the running demo's, else ./cluster.yml.")
    private @Nullable Path file;

    /** What a command does with a cluster. */
    interface Action {
        int run(ClusterClient client) throws IOException, InterruptedException;
    }

    Path file() throws IOException {
        if (file != null) {
            return file;
        }
        LakeConfig config = global.config();
        Optional<Path> demo = new DemoRegistry(config.data(), "cluster").running();
        return config.storage()
                .cluster()
                .or(() -> demo)
                .map(folder -> folder.resolve(ClusterFile.NAME))
                .or(() -> Optional.of(Path.of(ClusterFile.NAME)).filter(Files::exists))
                .orElseThrow(() -> new CommandException("This lake is not part of a cluster. Name a cluster file with"
                        + " --file, set one up with " + CommandName.with("cluster init") + ", or try: "
                        + CommandName.with("cluster demo")));
    }

    int run(Action action) throws IOException, InterruptedException {
        return run(file(), action);
    }

    static int run(Path file, Action action) throws IOException, InterruptedException {
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(1)
                .setMaxEventLoopExecuteTime(Duration.ofMinutes(1).toNanos()) // it loads TLS
                .setFileSystemOptions(new FileSystemOptions().setClassPathResolvingEnabled(false)));
        try (var client = new ClusterClient(SystemResolver.install(vertx), file)) {
            return action.run(client);
        } finally {
            vertx.close().await();
        }
    }
}
