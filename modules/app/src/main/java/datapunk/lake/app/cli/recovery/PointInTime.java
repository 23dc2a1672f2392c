package datapunk.lake.app.cli.recovery;

import datapunk.lake.app.cli.backup.DeletionChoice;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.LakeBackups;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.cluster.restore.ClusterRestorer;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.recovery.restore.ManagedRestorer;
import datapunk.lake.recovery.restore.RecoverableRange;
import datapunk.lake.recovery.restore.Recovered;
import datapunk.lake.recovery.restore.RecoveryTarget;
import datapunk.lake.recovery.restore.Restorer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The parts of {@code restore} that use the archive. */
public final class PointInTime {
    private final LakeConfig config;
    private final LakeRestore lake;
    private final Terminal out;
    private final boolean json;
    private final DeletionChoice deletions;
    private final Supplier<RecoveryKey> askKey;

    /**
     * For the lake with these options.
     *
     * @param askKey called only if the data folder lacks the recovery key that the archive needs
     */
    public PointInTime(
            GlobalOptions options, LakeRestore lake, DeletionChoice deletions, Supplier<RecoveryKey> askKey) {
        this.deletions = deletions;
        this.askKey = askKey;
        this.config = options.config();
        this.lake = lake;
        this.out = options.terminal();
        this.json = options.json;
    }

    /** Reads the value of {@code --to}. */
    public static RecoveryTarget target(String text) {
        try {
            return RecoveryTarget.parse(text, ZoneId.systemDefault());
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /** What to do with a folder that was set aside. */
    public static String asideFolder(String folder) {
        String word = folder.matches("[\\w/.@+-]+") ? folder : "'" + folder.replace("'", "'\\''") + "'";
        return "The previous data is in " + folder + ". Delete that folder when you no longer need it. To switch back: "
                + CommandName.with("restore " + word);
    }

    /** Whether an argument of {@code restore} names a database that was set aside in this cluster. */
    public static boolean isClusterAside(LakeConfig config, String name) {
        return config.storage().cluster().isPresent() && name.startsWith(LakeRestore.ASIDE);
    }

    private static String asideDatabase(String name) {
        return "The previous data is in the database " + name + ". To switch back: "
                + CommandName.with("restore " + name) + ". To delete it: " + CommandName.with("restore --drop " + name);
    }

    private ClusterRestorer cluster() {
        Optional<Path> folder = config.storage().cluster();
        if (folder.isEmpty() || config.databaseUrl().isEmpty()) {
            throw new CommandException("This is not a cluster host: it needs lake.cluster.folder and lake.database.url."
                    + " On a single machine, the previous data is a folder, which you can delete yourself.");
        }
        return new ClusterRestorer(
                lake, folder.get(), DatabaseAddress.parse(config.databaseUrl().get()));
    }

    private Restorer restorer() {
        if (config.storage().cluster().isPresent()) {
            return cluster();
        }
        if (config.databaseUrl().isPresent()) {
            throw new CommandException("Point-in-time recovery works with the managed PostgreSQL and in a cluster, not"
                    + " with an external database (lake.database.url). Use that server's own tools.");
        }
        return new ManagedRestorer(lake, config.storage().recovery(), askKey);
    }

    /** Prints the times that can be recovered. */
    public void list() throws IOException {
        Restorer restorer = restorer();
        RecoverableRange range = restorer.range();
        out.say(
                range.periods().isEmpty()
                        ? "The archive " + range.location() + " has no base backup yet. The running lake makes one."
                        : "The archive " + range.location() + " can recover these times:");
        var periods = new JsonArray();
        for (RecoverableRange.Period period : range.periods()) {
            int backups = period.history().backups().size();
            out.say("  " + period.describe(ZoneId.systemDefault()) + "  (" + TextFormat.number(backups, "base backup")
                    + ")");
            periods.add(new JsonObject()
                    .put("from", period.from().toString())
                    .put("until", text(period.until()))
                    .put("baseBackups", backups));
        }
        range.unreadable().values().forEach(error -> out.say("A part of the archive is unreadable: " + error));
        List<String> asides = restorer.asides();
        asides.forEach(aside -> out.say("Set aside by an earlier restore: " + aside));
        print(new JsonObject()
                .put("archive", range.location())
                .put("periods", periods)
                .put("unreadable", new JsonArray(List.copyOf(range.unreadable().values())))
                .put("asides", new JsonArray(asides)));
    }

    /** Recovers and prints the result. */
    public void recover(RecoveryTarget target, boolean dryRun) throws IOException {
        Restorer restorer = restorer();
        out.say("Recovering to " + target.describe() + ".");
        long begun = System.nanoTime();
        Recovered recovered = LakeBackups.orderly(() -> {
            try {
                return dryRun ? restorer.dryRun(target) : restorer.restore(target);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        out.say("Recovered and verified " + TextFormat.number(recovered.points(), "point") + " in "
                + TextFormat.seconds((System.nanoTime() - begun) / 1e9) + "."
                + recovered
                        .lastCommit()
                        .map(last -> " The last commit is from " + RecoveryTarget.format(last, target.zone()) + ".")
                        .orElse(""));
        var result = new JsonObject();
        if (dryRun) {
            out.say("This was a dry run. The lake is unchanged.");
        } else {
            sayAside(recovered.aside());
            deletions.sayOutcome(out, result);
            sayStart();
        }
        print(result.put("target", text(target.time()))
                .put("lastCommit", text(recovered.lastCommit()))
                .put("baseBackup", recovered.backup())
                .put("points", recovered.points())
                .put("dryRun", dryRun)
                .put("aside", recovered.aside().orElse(null)));
    }

    /** Switches a cluster back to a database that was set aside. */
    public void switchBack(String name) throws IOException {
        Optional<String> aside = cluster().switchBack(name);
        var database = Database.at(config.databaseUrl().orElseThrow());
        try (Connection connection = database.openChecked()) {
            lake.removals().applyToAside(connection);
        } catch (SQLException e) {
            throw database.explain(e);
        }
        out.say("The lake is back in the state it had before the restore.");
        sayAside(aside);
        JsonObject result = deletions.sayOutcome(out, new JsonObject());
        sayStart();
        print(result.put("aside", aside.orElse(null)));
    }

    /** Deletes a database that was set aside in a cluster. */
    public void drop(String name) throws IOException {
        cluster().drop(name);
        out.say("Deleted the database " + name + ".");
        print(JsonObject.of("dropped", name));
    }

    private void sayAside(Optional<String> aside) {
        boolean cluster = config.storage().cluster().isPresent();
        aside.ifPresent(name -> out.say(cluster ? asideDatabase(name) : asideFolder(name)));
    }

    /** Says how to start the lake, here or on all hosts of the cluster. */
    public void sayStart() {
        out.say(
                config.storage().cluster().isPresent()
                        ? "Start the lake on every host with: sudo systemctl start lake-cluster-lake"
                        : "Start the lake with: " + CommandName.with("up"));
    }

    private static @Nullable String text(Optional<Instant> time) {
        return time.map(Instant::toString).orElse(null);
    }

    private void print(JsonObject result) {
        if (json) {
            System.out.println(result.encode());
        }
    }
}
