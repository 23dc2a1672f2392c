package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.run.Logs;
import datapunk.lake.app.run.ManagedPostgres;
import datapunk.lake.app.run.ShutdownHook;
import datapunk.lake.app.run.StartMode;
import datapunk.lake.backup.dump.PostgresClient;
import datapunk.lake.pg.DatabaseAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Opens psql on the lake's database. */
@Command(
        name = "db",
        description = "Open psql on the lake's database, or upgrade its PostgreSQL.",
        subcommands = DbUpgradeCommand.class,
        footer = {
            "The session is read-only, because direct writes bypass the cache and the indexes.",
            "Example: ${sys:lake.command:-./lake} db -- --csv -c 'select count(*) from fix'"
        })
final class DbCommand implements Callable<Integer> {
    @Parameters(paramLabel = "ARGUMENT", description = "Arguments for psql. Put -- before them.")
    private List<String> arguments = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        LakeConfig config = new GlobalOptions().config();
        if (Files.isDirectory(config.data())) {
            Logs.toFiles(config, StartMode.JOINING);
        }
        var ended = new CompletableFuture<Boolean>();
        // Ctrl-C cancels a query in psql but also reaches this process, which must keep the server running.
        try (var _ = new ShutdownHook(ended::join)) {
            return config.databaseUrl().isPresent() ? psql(config.databaseUrl().get()) : psqlOnManagedServer(config);
        } finally {
            ended.complete(true);
        }
    }

    private int psqlOnManagedServer(LakeConfig config) throws IOException {
        var managed = new ManagedPostgres(config);
        managed.requireExisting();
        try (var server = managed.share()) {
            return psql(server.url());
        }
    }

    private int psql(String url) throws IOException {
        return PostgresClient.psql(DatabaseAddress.parse(url), arguments);
    }
}
