package datapunk.lake.cluster.restore;

import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.backup.dump.DatabaseCopy;
import datapunk.lake.backup.restore.ScratchServer;
import datapunk.lake.bus.FaultException;
import datapunk.lake.cluster.setup.ClusterArchive;
import datapunk.lake.cluster.setup.PatroniConfig;
import datapunk.lake.cluster.setup.Secrets;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.recovery.archive.PgBackRest;
import datapunk.lake.recovery.restore.RecoverableRange;
import datapunk.lake.recovery.restore.Recovered;
import datapunk.lake.recovery.restore.RecoveryTarget;
import datapunk.lake.recovery.restore.Restorer;
import datapunk.lake.recovery.restore.SideRecovery;
import datapunk.lake.servers.PostgresFolder;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;

/**
 * Recovers a cluster from one of its database hosts. The side instance is copied into a second database of the running
 * cluster, and the two are renamed. Patroni and the standbys see only ordinary transactions, so no host is left with
 * a history that could be promoted by mistake.
 */
public final class ClusterRestorer implements Restorer {
    private static final Logger LOG = Logger.getLogger(ClusterRestorer.class.getName());
    private static final String MAINTENANCE = "postgres";

    /** The recovered database until the swap. The next restore drops what an interrupted one has left. */
    private static final String UNFINISHED = "restoring";

    private final LakeRestore lake;
    private final Path config;
    private final String name;
    private final DatabaseAddress server;

    /**
     * For one host.
     *
     * @param folder the host's cluster configuration
     * @param database the lake's connection to the primary
     */
    public ClusterRestorer(LakeRestore lake, Path folder, DatabaseAddress database) {
        this.lake = lake;
        this.config = folder.resolve(ClusterArchive.FILE);
        if (Files.notExists(config)) {
            throw new BackupException("This host has no access to an archive. Run the command on a database host of a"
                    + " cluster whose cluster file sets \"archive\".");
        }
        PgBackRest.requireInstalled();
        this.name = database.database();
        this.server = new DatabaseAddress(
                database.host(),
                database.port(),
                MAINTENANCE,
                PatroniConfig.SUPERUSER,
                Secrets.in(folder).password(Secrets.Password.SUPERUSER),
                database.options());
    }

    @Override
    public RecoverableRange range() throws IOException {
        return range(ifReachable(ClusterDatabases::systemId));
    }

    private RecoverableRange range(Optional<String> systemId) throws IOException {
        return RecoverableRange.read(
                PgBackRest.inCluster(config), history -> systemId.equals(Optional.of(history.systemId())));
    }

    @Override
    public List<String> asides() throws IOException {
        return ifReachable(ClusterDatabases::asides).orElse(List.of());
    }

    @Override
    public Recovered dryRun(RecoveryTarget target) throws IOException {
        var recovery = new SideRecovery(lake, range(), target);
        try (var scratch = ScratchServer.open(lake.data())) {
            ifReachable(this::flush);
            return recovery.into(scratch.folder(), SideRecovery.Access.inCluster(config), Optional.empty());
        }
    }

    @Override
    public Recovered restore(RecoveryTarget target) throws IOException {
        return onPrimary(cluster -> {
            var recovery = new SideRecovery(lake, range(Optional.of(cluster.systemId())), target);
            cluster.lock();
            cluster.requireUnused(name);
            cluster.drop(UNFINISHED);
            try (var scratch = ScratchServer.open(lake.data())) {
                flush(cluster);
                Recovered recovered =
                        recovery.into(scratch.folder(), SideRecovery.Access.inCluster(config), Optional.empty());
                copy(scratch.folder(), cluster);
                return recovered.withAside(cluster.swap(UNFINISHED, name));
            }
        });
    }

    private boolean flush(ClusterDatabases cluster) throws SQLException {
        lake.progress().at("archiving the latest changes", 0);
        cluster.flushArchive();
        return true;
    }

    /** Copies the side instance's database into the cluster, and compares the two. */
    private void copy(PostgresFolder side, ClusterDatabases cluster) throws IOException, SQLException {
        DatabaseCopy copy;
        try (var instance = PrivatePostgres.startIn(side.path(), ServerSettings.forLake())) {
            DatabaseAddress address = DatabaseAddress.parse(instance.url());
            try (var databases = new ClusterDatabases(database(address, MAINTENANCE))) {
                // Room for the dump, and for the copy and its WAL, since the cluster's data is usually on this disk.
                lake.requireSpace(side.path(), 3 * databases.bytes(name));
                databases.rename(name, UNFINISHED);
            }
            copy = DatabaseCopy.of(
                    database(address, UNFINISHED),
                    side.programs(),
                    side.path().resolve("dump"),
                    () -> lake.progress().at("dumping the recovered database", 0));
        }
        copy.load(server, () -> lake.progress().at("loading it into the cluster", loaded(cluster)));
        lake.progress().at("verifying the copy", 0);
        if (!copy.finish(database(server, UNFINISHED))) {
            throw new BackupException(
                    "The copy in the cluster differs from the recovered database and was not used. Try again.");
        }
    }

    private long loaded(ClusterDatabases cluster) {
        try {
            return cluster.bytes(UNFINISHED);
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /** Switches back to a database that was set aside. Returns the new name of the one that was in use. */
    public Optional<String> switchBack(String aside) throws IOException {
        return onPrimary(cluster -> {
            requireAside(cluster, aside);
            return cluster.swap(aside, name);
        });
    }

    /** Deletes a database that was set aside. */
    public void drop(String aside) throws IOException {
        onPrimary(cluster -> {
            requireAside(cluster, aside);
            cluster.drop(aside);
            return aside;
        });
    }

    private static void requireAside(ClusterDatabases cluster, String aside) throws SQLException {
        cluster.lock();
        if (!cluster.asides().contains(aside)) {
            throw new BackupException("No restore has set aside a database \"" + aside + "\". For their names, run: "
                    + CommandName.with("restore --list"));
        }
    }

    private static DatabaseAddress database(DatabaseAddress server, String name) {
        return new DatabaseAddress(
                server.host(), server.port(), name, server.user(), server.password(), server.options());
    }

    private interface Work<T> {
        T in(ClusterDatabases cluster) throws IOException, SQLException;
    }

    private <T> T onPrimary(Work<T> work) throws IOException {
        try (var cluster = new ClusterDatabases(server)) {
            return work.in(cluster);
        } catch (SQLException | FaultException e) {
            throw failed(e);
        }
    }

    /** The archive can be listed and tested while the cluster is down. */
    private <T> Optional<T> ifReachable(Work<T> work) throws IOException {
        try (var cluster = new ClusterDatabases(server)) {
            return Optional.of(work.in(cluster));
        } catch (SQLException | FaultException e) {
            LOG.info(() -> "event=primary-unavailable detail=\"" + e.getMessage() + "\"");
            return Optional.empty();
        }
    }

    private BackupException failed(Exception cause) {
        return new BackupException(
                new Database(server).explain(cause).fault().detail()
                        + " The lake's data is unchanged. Check the cluster with " + CommandName.with("cluster status")
                        + ", then try again on a host that runs a database and HAProxy.",
                cause);
    }
}
