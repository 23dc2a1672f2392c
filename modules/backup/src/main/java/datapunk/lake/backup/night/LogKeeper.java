package datapunk.lake.backup.night;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.key.Protection;
import datapunk.lake.backup.log.LogCopy;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.pg.Database;
import datapunk.lake.store.restore.RemovalLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.postgresql.PGConnection;

/**
 * Copies the {@link RemovalLog} to the data folder after each change, and from there to every place that has backups of
 * the lake. A place that is unavailable gets it when it returns.
 */
final class LogKeeper implements Runnable {
    private static final Logger LOG = Logger.getLogger(LogKeeper.class.getName());

    /** The longest wait for a notification, and so for the end of the thread. */
    private static final int WAIT_MILLIS = 100;

    private static final Duration RECONNECT = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofMinutes(1);

    /** A connection whose server has vanished would otherwise wait for notifications for ever. */
    private static final int PING_SECONDS = 10;

    private final Database database;
    private final Path data;
    private final BackupPlaces places;
    private final Duration interval;
    private final Optional<Path> archive;
    private final CountDownLatch stopping = new CountDownLatch(1);

    /** The revision at which each place got the present log, by its location. */
    private final Map<String, Long> copied = new HashMap<>();

    private final Map<String, Instant> retries = new HashMap<>();

    /** Also keeps a copy beside the {@code archive} for point-in-time recovery. */
    LogKeeper(BackedUpLake lake, BackupConfig config, Optional<Path> archive) {
        this.database = new Database(lake.database());
        this.data = lake.data();
        this.places = config.places();
        this.interval = config.interval();
        this.archive = archive;
    }

    /** Makes it end after it has copied the last changes. */
    void stop() {
        stopping.countDown();
    }

    @Override
    public void run() {
        try {
            do {
                try (Connection connection = database.open()) {
                    follow(connection);
                } catch (SQLException e) {
                    LOG.fine(() -> "event=removal-log-waits state=" + e.getSQLState());
                } catch (IOException e) {
                    LOG.warning(() -> "event=removal-log-unwritten why=\"" + e.getMessage() + "\"");
                    var _ = stopping.await(RETRY.toSeconds(), TimeUnit.SECONDS);
                }
            } while (!stopping.await(RECONNECT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void follow(Connection connection) throws SQLException, IOException, InterruptedException {
        try (var statement = connection.createStatement()) {
            statement.execute("listen " + RemovalLog.CHANNEL);
        }
        connection.commit();
        Optional<LogCopy> copy = save(connection);
        Instant nextLook = Instant.MIN;
        Instant nextPing = Instant.now().plus(RETRY);
        for (boolean isLast = false; !isLast; ) {
            isLast = stopping.getCount() == 0;
            if (isLast || Instant.now().isAfter(nextPing)) { // it also fetches all notifications
                if (!connection.isValid(PING_SECONDS)) {
                    return;
                }
                nextPing = Instant.now().plus(RETRY);
            }
            if (connection.unwrap(PGConnection.class).getNotifications(isLast ? 1 : WAIT_MILLIS).length > 0
                    || (isLast && copy.isEmpty())) {
                copy = save(connection);
                nextLook = Instant.MIN;
            }
            if (copy.isPresent() && (isLast || Instant.now().isAfter(nextLook))) {
                distribute(copy.get());
                nextLook = Instant.now().plus(interval);
            }
        }
    }

    /** It rests for three times as long as it has worked, so that a large log does not slow down the deletion that fills it. */
    private Optional<LogCopy> save(Connection connection) throws SQLException, IOException, InterruptedException {
        long begun = System.nanoTime();
        Optional<LogCopy> copy = LogCopy.save(connection, data);
        copied.clear();
        var _ = stopping.await(3 * (System.nanoTime() - begun), TimeUnit.NANOSECONDS);
        return copy;
    }

    private void distribute(LogCopy copy) {
        try {
            Optional<Protection> encrypted = places.keys().find().map(Protection::of);
            for (BackupTarget target : listTargets()) {
                Optional<Protection> protection = target.isInside(data) ? Optional.of(Protection.NONE) : encrypted;
                if (protection.isPresent()
                        && retries.getOrDefault(target.location(), Instant.MIN).isBefore(Instant.now())) {
                    copyTo(target, protection.get(), copy);
                }
            }
        } catch (BackupException | UncheckedIOException e) { // the health of backups reports it
            LOG.fine(() -> "event=removal-log-waits why=\"" + e.getMessage() + "\"");
        }
    }

    private List<BackupTarget> listTargets() {
        List<BackupTarget> targets = new ArrayList<>(places.all());
        places.records()
                .findManual()
                .map(manual -> places.at(manual.target()))
                .filter(target -> !targets.contains(target))
                .ifPresent(targets::add);
        archive.map(BackupFolder::new).filter(folder -> !folder.isInside(data)).ifPresent(targets::add);
        return targets;
    }

    private void copyTo(BackupTarget target, Protection protection, LogCopy copy) {
        try {
            if (!Long.valueOf(target.revision()).equals(copied.get(target.location()))) {
                if (isInUse(target, protection)) {
                    copy.copyTo(target.store(), protection, data);
                    copied.put(target.location(), target.revision());
                } else if (!(target instanceof BackupFolder)) {
                    retries.put(target.location(), Instant.now().plus(RETRY));
                }
            }
        } catch (IOException | BackupException e) {
            retries.put(target.location(), Instant.now().plus(RETRY));
            LOG.info(() -> "event=removal-log-not-copied why=\"" + e.getMessage() + "\"");
        }
    }

    /** An empty folder may be the mount point of a disk that is unplugged. */
    private boolean isInUse(BackupTarget target, Protection protection) throws IOException {
        return archive.map(BackupFolder::new).filter(target::equals).isPresent()
                ? Files.isDirectory(
                        archive.get().resolve("key-" + protection.keyId().orElse("")))
                : !target.names().isEmpty();
    }
}
