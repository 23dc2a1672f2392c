package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.LakeBackups;
import datapunk.lake.app.run.ManagedPostgres;
import datapunk.lake.backup.PostgresUpgrade;
import datapunk.lake.backup.Progress;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.recovery.ManagedArchive;
import datapunk.lake.servers.ServerSearch;
import datapunk.lake.servers.ServerSearch.Finding;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Moves the managed database to a newer major version of PostgreSQL. */
@Command(
        name = "upgrade",
        description = "Move the managed database to the newest installed PostgreSQL.",
        footer = {
            "",
            "Stop the lake first. The old and the new version must both be installed, with PostGIS. LAKE_PG_BIN names folders with further installations.",
            "The database is backed up, restored and compared before the switch. Keys, share links, sessions and connections keep working. The old folder stays until you delete it."
        })
final class DbUpgradeCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Override
    public Integer call() {
        LakeConfig config = options.config();
        if (config.databaseUrl().isPresent()) {
            throw new CommandException(
                    "This lake uses an external database or a cluster (lake.database.url). Upgrade it with that server's own tools, such as pg_upgrade.");
        }
        var managed = new ManagedPostgres(config);
        managed.requireExisting();
        managed.requirePrograms();
        int from = managed.readMajor();
        List<ServerSearch.Postgres> newer = managed.findNewer();
        var json = JsonObject.of("upgraded", !newer.isEmpty(), "from", from, "to", from);
        if (newer.isEmpty()) {
            options.terminal()
                    .say("The database uses PostgreSQL " + from
                            + ", and no newer version was found. If one is installed in an unusual place, set "
                            + ServerSearch.PG_BIN + " to its bin folder.");
        } else {
            ServerSearch.Postgres target = choose(newer);
            PostgresUpgrade.Result result = upgrade(config, from, target);
            json.put("to", target.major())
                    .put("rows", result.rows())
                    .put("aside", result.aside().toString());
        }
        if (options.json) {
            System.out.println(json.encode());
        }
        return 0;
    }

    private static ServerSearch.Postgres choose(List<ServerSearch.Postgres> newer) {
        return newer.stream().filter(ServerSearch.Postgres::postgis).findFirst().orElseThrow(() -> {
            Finding missing = ServerSearch.ofThisMachine().describeMissingPostgis(newer.getFirst());
            return new CommandException(missing.sentence() + " Install it with: " + missing.mend());
        });
    }

    private PostgresUpgrade.Result upgrade(LakeConfig config, int from, ServerSearch.Postgres target) {
        if (options.process().isPresent()) {
            throw new CommandException("The lake is running. Stop it before the upgrade: " + CommandName.with("stop"));
        }
        Terminal out = options.terminal();
        out.say("Upgrading from PostgreSQL " + from + " to " + target.version() + " in " + target.bin() + ".");
        long begun = System.nanoTime();
        Progress progress =
                (step, bytes) -> out.progress("  " + step + (bytes == 0 ? " …" : ": " + TextFormat.bytes(bytes)));
        var upgrade = new PostgresUpgrade(new LakeBackups(config, progress).restore());
        var archive = new ManagedArchive(config.data(), config.storage().recovery());
        PostgresUpgrade.Result result = LakeBackups.orderly(() -> {
            try {
                return upgrade.run(target, archive::requireSupported);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        out.say("Upgraded in " + TextFormat.seconds((System.nanoTime() - begun) / 1e9) + ". All "
                + TextFormat.number(result.rows(), "row") + " match the old database.");
        out.say("The old database is in " + result.aside() + ". Delete that folder when you no longer need it.");
        if (config.storage().recovery().archive().isPresent()) {
            out.say("The archive begins a new period. Recovery to an earlier time still needs PostgreSQL " + from
                    + ".");
        }
        String named = System.getenv().getOrDefault(ServerSearch.PG_BIN, "");
        if (named.contains(target.bin().toString())) {
            out.say("Keep " + ServerSearch.PG_BIN + " set. If the lake runs as a service, install the service again.");
        }
        out.say("Start the lake with: " + CommandName.with("up"));
        return result;
    }
}
