package datapunk.lake.backup.night;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.tidy.SetAsideDatabases;
import datapunk.lake.backup.tidy.TableFiles;
import datapunk.lake.backup.write.Retention;
import datapunk.lake.bus.FaultException;
import datapunk.lake.pg.Database;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.logging.Logger;

/** Once each night, deletes the expired safety copies and takes deleted rows out of the database's files. */
final class Tidying {
    private static final Logger LOG = Logger.getLogger(Tidying.class.getName());

    private final BackedUpLake lake;
    private final BackupJobs jobs;
    private final Runnable heartbeat;
    private Instant last;

    /** A lake that was off at night makes up for it, so the first time is due unless the lake is new. */
    Tidying(BackedUpLake lake, BackupJobs jobs, Instant created, Runnable heartbeat) {
        this.lake = lake;
        this.jobs = jobs;
        this.heartbeat = heartbeat;
        this.last = created;
    }

    /** Returns whether it was due. The places are those with backups, the second place first. */
    boolean runIfDue(List<Listing> places) {
        Instant now = Instant.now();
        if (!Nights.isDue(last, now, ZoneId.systemDefault())) {
            return false;
        }
        last = now;
        var asides = new SetAsideDatabases(lake);
        try (Connection session = new Database(lake.database()).open()) {
            session.setAutoCommit(true);
            asides.releaseUploads(session, now);
            asides.deleteExpiredFolders(now);
            if (places.stream()
                    .flatMap(place -> place.readable().stream())
                    .anyMatch(one -> Retention.isExpired(one, now))) {
                jobs.prune(places.getFirst().target());
            }
        } catch (IOException | SQLException | BackupException | FaultException e) {
            warn(e);
        }
        try (Connection session = new Database(lake.database()).open()) {
            session.setAutoCommit(true);
            asides.dropExpiredDatabases(session, now);
            new TableFiles(lake).rewrite(session, heartbeat);
        } catch (IOException | SQLException | BackupException | FaultException e) {
            warn(e);
        }
        return true;
    }

    private static void warn(Exception failure) {
        if (!Thread.currentThread().isInterrupted()) {
            LOG.warning(() -> "event=tidying-failed detail=\"" + failure.getMessage() + "\"");
        }
    }
}
