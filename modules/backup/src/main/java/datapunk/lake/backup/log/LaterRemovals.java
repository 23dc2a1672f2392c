package datapunk.lake.backup.log;

import datapunk.lake.backup.key.Protection;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.FolderStore;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.store.restore.DeletedData;
import datapunk.lake.store.restore.RemovalLog;
import datapunk.lake.store.schema.Schema;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.logging.Logger;

/**
 * Applies to a restored database what was revoked and deleted after its time. Each method commits.
 *
 * @param data the data folder
 * @param undoes is told what was found, and decides whether the deleted data returns
 */
public record LaterRemovals(Path data, Predicate<Report> undoes) {
    private static final Logger LOG = Logger.getLogger(LaterRemovals.class.getName());

    /**
     * Where a restored database comes from.
     *
     * @param place has the backup or the archive
     * @param migrations those that the database had there
     */
    public record Origin(ObjectStore place, Protection protection, List<String> migrations) {
        /** One in a folder. */
        public static Origin in(Path folder, Protection protection, List<String> migrations) {
            return new Origin(new FolderStore(folder), protection, migrations);
        }
    }

    /**
     * What a restore has found.
     *
     * @param isKnown whether any log could be read
     * @param knownUntil when the log was written, if there was only the copy beside the backup
     * @param damaged the locations of the copies that could not be read
     */
    public record Report(
            List<DeletedData> deleted, boolean isKnown, Optional<Instant> knownUntil, List<String> damaged) {}

    /** Keeps all deletions, and tells nobody. */
    public static LaterRemovals keeping(Path data) {
        return new LaterRemovals(data, _ -> false);
    }

    /** Completes a database that replaces the lake's. */
    public void applyTo(Connection restored, Origin origin) throws SQLException {
        finish(restored, read(restored, Optional.of(origin)), Optional.empty());
    }

    /** Completes a database that had been set aside. One of an older version is left for that version to open. */
    public void applyToAside(Connection aside) throws SQLException {
        if (!Schema.isCurrent(aside)) {
            var _ = undoes.test(new Report(List.of(), false, Optional.empty(), List.of()));
            return;
        }
        finish(aside, read(aside, Optional.empty()), Optional.empty());
    }

    /**
     * Completes one member in a temporary database.
     *
     * @param lake the database that the member will be copied to
     * @param isInLake whether that has the member, and so all of the member's log
     */
    public void applyToMember(Connection restored, Origin origin, Owner member, Connection lake, boolean isInLake)
            throws SQLException {
        Reading reading = read(restored, Optional.of(origin));
        var log = new RemovalLog(restored);
        var present = new RemovalLog(lake);
        log.merge(present, member);
        reading.isCurrent |= isInLake || present.findLakeName().equals(log.findLakeName());
        lake.rollback();
        log.apply();
        log.returnMember(member);
        finish(restored, reading, Optional.of(member));
    }

    /**
     * Revokes again what other tools have brought back with an older database. Deletions are not repeated, because
     * nobody can be asked, and undoing one may have been the purpose.
     */
    public static void holdRevocations(Connection connection, Path data) throws SQLException {
        var log = new RemovalLog(connection);
        Optional<LogCopy> copy = log.findLakeName().map(lake -> LogCopy.in(data, lake));
        if (copy.isPresent()
                && !copy.get().hasStamp(log.readStamp())
                && new Reading(connection).merge(copy.get(), false).isPresent()) {
            log.apply();
        }
        connection.commit();
    }

    private Reading read(Connection restored, Optional<Origin> origin) throws SQLException {
        restored.setAutoCommit(false);
        var log = new RemovalLog(restored);
        var reading = new Reading(restored);
        Optional<String> lake = log.findLakeName();
        if (lake.isEmpty()) {
            reading.isCurrent = true;
            return reading;
        }
        if (origin.filter(from -> !RemovalLog.isIn(from.migrations())).isPresent()) {
            log.backdate();
        }
        reading.isCurrent = reading.merge(LogCopy.in(data, lake.get()), true).isPresent();
        if (origin.isPresent()) {
            reading.beside =
                    reading.merge(new LogCopy(origin.get().place(), origin.get().protection(), lake.get()), true);
        }
        return reading;
    }

    /** The deletions are committed first, so that they hold if the question is never answered. */
    private void finish(Connection restored, Reading reading, Optional<Owner> member) throws SQLException {
        var log = new RemovalLog(restored);
        log.apply();
        var report = new Report(
                log.listPending(member),
                reading.isCurrent || reading.beside.isPresent(),
                reading.beside.filter(_ -> !reading.isCurrent),
                List.copyOf(reading.damaged));
        restored.commit();
        if (undoes.test(report)) {
            log.cancelPending(member);
            restored.commit();
        }
    }

    /** The copies that were merged into one database. */
    private static final class Reading {
        private final Connection connection;
        private final List<String> damaged = new ArrayList<>();
        private boolean isCurrent;
        private Optional<Instant> beside = Optional.empty();

        Reading(Connection connection) {
            this.connection = connection;
        }

        /** Returns when the copy was written, unless it is missing or damaged. */
        Optional<Instant> merge(LogCopy copy, boolean repeatsDeletions) throws SQLException {
            Savepoint before = connection.setSavepoint();
            try {
                return copy.exists()
                        ? Optional.of(copy.mergeInto(new RemovalLog(connection), repeatsDeletions)
                                .written())
                        : Optional.empty();
            } catch (IOException | SQLException _) {
                connection.rollback(before);
                LOG.warning(() -> "event=removal-log-damaged file=" + copy.location());
                damaged.add(copy.location());
                return Optional.empty();
            }
        }
    }
}
