package datapunk.lake.recovery;

import datapunk.lake.backup.BackupException;
import datapunk.lake.bus.FaultException;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.recovery.archive.BaseBackup;
import datapunk.lake.recovery.archive.History;
import datapunk.lake.recovery.archive.PgBackRest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;

/**
 * Sets up the archive and makes the base backups that are due: a full one each week and a differential one each day.
 * pgBackRest expires old ones after each. One thread calls {@link #maintain}; any may read the {@link #status}.
 */
final class BaseBackups {
    private static final Logger LOG = Logger.getLogger(BaseBackups.class.getName());

    /** "lakebase" in ASCII. */
    private static final long LOCK = 0x6c616b6562617365L;

    private static final int FULL_EVERY_DAYS = 7;
    private static final Duration FIRST_RETRY = Duration.ofSeconds(2);
    private static final Duration CHECK_EVERY = Duration.ofMinutes(10);

    private final ArchivedServer server;
    private final PgBackRest archive;

    /** Holds the archive's location once the stanza exists there. It tells an unmounted disk from a new archive. */
    private final Path marker;

    private volatile Status status = new Status(List.of(), false, Optional.empty());
    private Optional<Conditions> checkedUnder = Optional.empty();
    private Instant nextCheck = Instant.MIN;
    private Duration retry = FIRST_RETRY;

    /**
     * The state of the base backups.
     *
     * @param backups those of the running database, oldest first
     * @param running whether this process is making one
     */
    record Status(List<BaseBackup> backups, boolean running, Optional<String> problem) {}

    /** A change in any of these calls for a check at once. */
    private record Conditions(Optional<String> folderProblem, boolean primary, long timeline, boolean stuck) {}

    BaseBackups(ArchivedServer server) {
        this.server = server;
        this.archive = server.archive();
        this.marker = markerOf(archive.config());
    }

    private static Path markerOf(Path config) {
        return config.resolveSibling("archive-in-use");
    }

    private static String mark(String location, String stanza) {
        return location + "\n" + stanza + "\n";
    }

    /** Whether the server with this configuration has already written this stanza to this location. */
    static boolean isMarked(Path config, String location, String stanza) throws IOException {
        Path marker = markerOf(config);
        return Files.exists(marker) && Files.readString(marker).equals(mark(location, stanza));
    }

    ArchivedServer server() {
        return server;
    }

    /** Reports a problem until the next check, which is made at once. */
    void fail(String problem) {
        status = new Status(status.backups(), false, Optional.of(problem));
        checkedUnder = Optional.empty();
    }

    Status status() {
        return status;
    }

    /** Checks the archive if it is time to, and makes a backup if one is due. Blocks meanwhile. */
    void maintain(ArchiverState archiver) {
        var conditions = new Conditions(
                archive.home().flatMap(PgBackRest::problem),
                server.isPrimary(),
                archiver.timeline(),
                archiver.isStuck());
        if (!checkedUnder.equals(Optional.of(conditions))) {
            checkedUnder = Optional.of(conditions);
            retry = FIRST_RETRY;
        } else if (Instant.now().isBefore(nextCheck)) {
            return;
        }
        Optional<String> problem = conditions.folderProblem().or(() -> attempt(archiver, conditions.primary()));
        if (problem.isPresent()
                && !problem.equals(status.problem())
                && !Thread.currentThread().isInterrupted()) {
            LOG.warning(() -> "event=archive-problem detail=\"" + problem.get() + "\"");
        }
        status = new Status(status.backups(), false, problem);
        boolean settled = problem.isEmpty() && due(archiver).isEmpty();
        nextCheck = Instant.now().plus(settled ? CHECK_EVERY : retry);
        Duration longer = retry.multipliedBy(2);
        retry = settled ? FIRST_RETRY : longer.compareTo(CHECK_EVERY) < 0 ? longer : CHECK_EVERY;
    }

    /** Returns why it failed. */
    private Optional<String> attempt(ArchiverState archiver, boolean primary) {
        if (server.protection() == Protection.WAITING) {
            return Optional.empty();
        }
        try {
            read(archiver);
            if (primary && due(archiver).isPresent()) {
                backUp(archiver);
            }
            return Optional.empty();
        } catch (BackupException | FaultException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return Optional.of("Cannot maintain the archive: " + e + ".");
        } catch (SQLException e) {
            return Optional.of(SqlFaults.of(e).fault().detail());
        }
    }

    /** Updates the known backups, and returns the histories of the stanza. */
    private List<History> read(ArchiverState archiver) throws IOException {
        PgBackRest.Catalogue catalogue = archive.catalogue();
        String unreadable = catalogue.unreadable().get(server.stanza());
        if (unreadable != null) {
            throw new BackupException("Cannot read the archive " + archive.location() + ": " + unreadable);
        }
        List<History> histories = catalogue.histories().stream()
                .filter(history -> history.stanza().equals(server.stanza()))
                .toList();
        Optional<History> own = histories.stream()
                .filter(history -> history.systemId().equals(archiver.systemId()))
                .findFirst();
        status = new Status(own.map(History::backups).orElse(List.of()), false, status.problem());
        boolean marked = isMarked(archive.config(), archive.location(), server.stanza());
        if (histories.isEmpty() && marked) {
            throw new BackupException("The archive is no longer in " + archive.location()
                    + ". Connect its disk. If the archive is lost, delete " + marker + " to start a new one.");
        }
        if (own.isPresent() && !own.get().equals(histories.getLast())) {
            throw new BackupException("Another database has taken over the archive " + archive.location()
                    + ". Give each cluster its own archive.");
        }
        if (own.isPresent() && !marked) {
            Files.writeString(marker, mark(archive.location(), server.stanza()));
        }
        return histories;
    }

    private Optional<String> due(ArchiverState archiver) {
        return due(status.backups(), archiver.timeline(), archive.days(), Instant.now());
    }

    /** The type of the backup that is due. A failover can leave a gap in the WAL, so a new timeline needs one. */
    static Optional<String> due(List<BaseBackup> backups, long timeline, int days, Instant now) {
        Instant fullAfter = now.minus(Duration.ofDays(Math.min(days, FULL_EVERY_DAYS)));
        if (backups.stream()
                .noneMatch(backup -> backup.full() && backup.finished().isAfter(fullAfter))) {
            return Optional.of("full");
        }
        BaseBackup last = backups.getLast();
        return last.timeline() < timeline || last.finished().isBefore(now.minus(Duration.ofDays(1)))
                ? Optional.of("diff")
                : Optional.empty();
    }

    private void backUp(ArchiverState archiver) throws IOException, SQLException {
        try (Connection session = new Database(server.database()).open();
                var statement = session.createStatement()) {
            session.setAutoCommit(true);
            try (var locked = statement.executeQuery("select pg_try_advisory_lock(" + LOCK + ")")) {
                if (!locked.next() || !locked.getBoolean(1)) {
                    return;
                }
            }
            List<History> histories = read(archiver);
            if (server.protection() == Protection.UNENCRYPTED
                    && !archive.vault().orElseThrow().isUsed()) {
                return; // it was lost just now, and no unencrypted one may replace it
            }
            if (histories.isEmpty() || !histories.getLast().systemId().equals(archiver.systemId())) {
                run(histories.isEmpty() ? "stanza-create" : "stanza-upgrade");
                read(archiver);
            }
            Optional<String> type = due(archiver);
            if (type.isPresent()) {
                status = new Status(status.backups(), true, status.problem());
                run("--type=" + type.get(), "backup");
                LOG.info(() -> "event=base-backup type=" + type.get());
                read(archiver);
                ManagedStanza.expire(archive, server.stanza(), Instant.now());
            }
        }
    }

    private void run(String... arguments) {
        var words = new ArrayList<>(server.connection());
        words.add("--stanza=" + server.stanza());
        words.addAll(List.of(arguments));
        archive.run(words);
    }
}
