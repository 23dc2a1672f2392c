package datapunk.lake.backup.night;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupTimes;
import datapunk.lake.backup.Reason;
import datapunk.lake.backup.dump.DumpCheck;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.backup.write.BackupOrder;
import datapunk.lake.backup.write.Retention;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.backup.BackupStatus;
import datapunk.lake.bus.backup.BackupStatus.Activity;
import datapunk.lake.bus.backup.BackupStatus.Job;
import datapunk.lake.bus.backup.BackupStatus.Verification;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.pg.DatabaseTls;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.servers.ServerException;
import datapunk.lake.store.schema.LakeContents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Makes a backup every night in which the lake has changed, verifies one every month, and reports all the time, until its
 * thread is interrupted. Other threads may read its status and ask for a job.
 */
final class NightlyBackups implements Runnable {
    private static final Logger LOG = Logger.getLogger(NightlyBackups.class.getName());
    private static final Duration CHECK_EVERY = Duration.ofHours(1);
    private static final Duration RETRY = Duration.ofMinutes(10);
    private static final Duration VERIFY_RETRY = Duration.ofDays(1);

    private final BackedUpLake lake;
    private final BackupConfig config;
    private final BackupPlaces places;
    private final Consumer<Report> reports;
    private final BackupJobs jobs;
    private final Tidying tidying;
    private final NightDuty localDuty;
    private final NightDuty secondDuty;

    /** What other threads have asked for. An empty element only says that a choice has changed. */
    private final BlockingQueue<Optional<Job>> requests = new LinkedBlockingQueue<>();

    /** When each target was last found to hold all that the lake has, by its location. */
    private final Map<String, Instant> upToDate = new HashMap<>();

    /** Why the last backup failed, by the location of its target. */
    private final Map<String, Failure> failures = new HashMap<>();

    private volatile BackupState state = BackupState.UNKNOWN;
    private Optional<Listing> second = Optional.empty();
    private Optional<Listing> local = Optional.empty();
    private Optional<Boolean> isElsewhere = Optional.empty();
    private Instant notBefore;

    /** Why {@code pg_dump} would fail, and when that is checked again. */
    private Optional<String> programProblem = Optional.empty();

    private Instant nextCheck = Instant.MIN;
    private long reported;

    private record Failure(String why, Instant retry) {}

    /** A target that can take a backup now. */
    private record Plan(Listing listing, BackupOrder order, boolean isSecond) {
        String location() {
            return order.target().location();
        }
    }

    NightlyBackups(BackedUpLake lake, BackupConfig config, Consumer<Report> reports) {
        this.lake = lake;
        this.config = config;
        this.places = config.places();
        this.reports = reports;
        Runnable heartbeat = () -> {
            if (System.nanoTime() - reported > config.interval().toNanos()) {
                report();
            }
        };
        this.jobs = new BackupJobs(lake, config, heartbeat);
        this.tidying = new Tidying(lake, jobs, config.created(), heartbeat);
        this.localDuty = new NightDuty(lake.database(), false);
        this.secondDuty = new NightDuty(lake.database(), true);
        this.notBefore = Instant.now().plus(config.quiet());
    }

    BackupStatus status() {
        Optional<Activity> running = jobs.running(); // first, so that a job that has ended shows its result
        return new BackupReport(config, state).status(running);
    }

    /** Whether there is a backup that could be verified now. */
    boolean hasBackup() {
        return findNewest(state).isPresent();
    }

    /** Starts a job soon, unless one is running. */
    boolean start(Job job) {
        return jobs.announce(job) && requests.add(Optional.of(job));
    }

    /** Looks again at once, because a choice has changed. */
    void wake() {
        requests.add(Optional.empty());
    }

    @Override
    public void run() {
        try (localDuty;
                secondDuty) {
            Optional<Job> asked = Optional.empty();
            while (!Thread.currentThread().isInterrupted()) {
                look(asked);
                Optional<Optional<Job>> request =
                        Optional.ofNullable(requests.poll(config.interval().toMillis(), TimeUnit.MILLISECONDS));
                asked = request.flatMap(job -> job);
                if (request.isPresent()) {
                    notBefore = Instant.MIN;
                    second = Optional.empty();
                    failures.replaceAll((_, failure) -> new Failure(failure.why(), Instant.MIN));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (SQLException e) {
            LOG.fine(() -> "event=close-failed " + e.getMessage());
        }
    }

    private void look(Optional<Job> asked) {
        boolean hasWorked = asked.isPresent();
        try {
            checkPrograms();
            refresh();
            hasWorked |= work(asked);
            if (hasWorked || tidy()) {
                second = Optional.empty();
                local = Optional.empty();
                refresh();
            }
            report();
        } catch (BackupException | UncheckedIOException e) { // one of the files with the choices and the key
            reports.accept(
                    new Report("backups", Status.DEGRADED, "Backups are unavailable. " + e.getMessage(), List.of()));
        } finally {
            if (hasWorked) {
                jobs.finish();
            }
        }
    }

    /** Returns whether it may have deleted backups. */
    private boolean tidy() {
        return Instant.now().isAfter(notBefore)
                && tidying.runIfDue(Stream.concat(second.stream(), local.stream())
                        .filter(listing -> listing.problem().isEmpty())
                        .toList());
    }

    /** Returns whether it has run a job. */
    private boolean work(Optional<Job> asked) {
        boolean isFree = asked.isEmpty() && config.isNightly() && Instant.now().isAfter(notBefore);
        List<Plan> plans = Stream.concat(plan(second, true).stream(), plan(local, false).stream())
                .toList();
        if (asked.equals(Optional.of(Job.BACKUP))) {
            return !plans.isEmpty() && attempt(plans.getFirst(), true);
        }
        // While the second place fails, the data folder takes its backups, which still help against mistakes.
        Optional<Plan> plan = plans.stream()
                .filter(one -> findFailure(one.location())
                        .filter(failure -> failure.retry().isAfter(Instant.now()))
                        .isEmpty())
                .findFirst();
        if (isFree && plan.isPresent() && isDue(plan.get()) && attempt(plan.get(), false)) {
            return true;
        }
        Optional<Backup> newest = findNewest(state);
        if (newest.isPresent() && (asked.isPresent() || (isFree && isVerificationDue(newest.get())))) {
            jobs.verify(newest.get());
            return true;
        }
        return false;
    }

    private Optional<Failure> findFailure(String location) {
        return Optional.ofNullable(failures.get(location));
    }

    private Optional<Plan> plan(Optional<Listing> place, boolean isSecond) {
        return place.filter(listing -> listing.problem().isEmpty())
                .flatMap(listing -> places.orderNightly(listing.target(), listing.entries())
                        .map(order -> new Plan(listing, order, isSecond)));
    }

    /** A second place that has no encrypted backup yet does not wait for the night. */
    private boolean isDue(Plan plan) {
        return isFirstEncrypted(plan) || Nights.isDue(findLast(plan.listing()), Instant.now(), ZoneId.systemDefault());
    }

    private static boolean isFirstEncrypted(Plan plan) {
        return plan.order().protection().isEncrypted()
                && plan.listing().readable().stream()
                        .noneMatch(backup -> backup.protection().isEncrypted()
                                && backup.inventory().folders().read());
    }

    /** The data folder needs no backup in a night in which the second place had one. */
    private Instant findLast(Listing listing) {
        return Stream.concat(Stream.of(listing), second.stream())
                .flatMap(place -> Stream.concat(
                        Stream.of(place.newest().map(Backup::made).orElse(config.created())),
                        Stream.ofNullable(upToDate.get(place.target().location()))))
                .filter(BackupTimes::isPlausible)
                .max(Comparator.naturalOrder())
                .orElseGet(() -> Instant.now().minus(Duration.ofDays(1)));
    }

    /** Returns whether it has written a backup, or failed to. */
    private boolean attempt(Plan plan, boolean isAsked) {
        try {
            boolean isNeeded = isAsked || isNeeded(plan);
            if (isNeeded) {
                jobs.backUp(plan.order());
            }
            failures.remove(plan.location());
            return isNeeded;
        } catch (BackupException | ServerException | FaultException | IOException e) {
            postpone(plan, String.valueOf(e.getMessage()));
        } catch (SQLException e) {
            postpone(plan, SqlFaults.of(e).fault().detail());
        }
        return true;
    }

    private boolean isNeeded(Plan plan) throws SQLException, IOException {
        Optional<Connection> session = takeDuty(plan.isSecond());
        if (session.isEmpty()) {
            return false;
        }
        Instant now = Instant.now();
        LakeContents contents = LakeContents.read(session.get());
        Optional<Backup> last = plan.listing()
                .newest()
                .filter(backup -> !Retention.isExpired(backup, now))
                .filter(backup -> places.records()
                        .findVerification()
                        .filter(found ->
                                found.problem().isPresent() && found.location().equals(backup.location()))
                        .isEmpty());
        if ((contents.isEmpty() && !isFirstEncrypted(plan))
                || (last.isPresent() && plan.order().isMetBy(last.get(), lake, contents))) {
            upToDate.put(plan.location(), now);
            return false;
        }
        return true;
    }

    /** The session with the leader lock; empty if another process has it. */
    private Optional<Connection> takeDuty(boolean isSecond) throws SQLException {
        Optional<Connection> session = Optional.ofNullable((isSecond ? secondDuty : localDuty).take());
        isElsewhere = Optional.of(session.isEmpty());
        if (session.isEmpty()) {
            notBefore = Instant.now().plus(config.quiet());
        }
        return session;
    }

    private void postpone(Plan plan, String why) {
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        if (!findFailure(plan.location()).map(Failure::why).equals(Optional.of(why))) {
            LOG.warning(() -> "event=no-backup detail=\"" + why + "\"");
        }
        failures.put(plan.location(), new Failure(why, Instant.now().plus(RETRY)));
    }

    /** The second place's if there is one, because a backup in the data folder proves nothing about that. */
    private static Optional<Backup> findNewest(BackupState known) {
        return known.second()
                .filter(listing ->
                        listing.problem().isPresent() || listing.newest().isPresent())
                .or(known::local)
                .flatMap(Listing::newest);
    }

    /** The first nightly backup is verified at once, and so is the first at a new place or after a failure. */
    private boolean isVerificationDue(Backup newest) {
        Optional<Verification> last =
                places.records().findVerification().filter(found -> BackupTimes.isPlausible(found.time()));
        boolean isNightly = newest.manifest().cover().reason() == Reason.NIGHT;
        Instant now = Instant.now();
        boolean isDue = last.map(found ->
                        found.time().plus(Duration.ofDays(config.verifyDays())).isBefore(now)
                                || (found.problem().isPresent()
                                        && found.time().plus(VERIFY_RETRY).isBefore(now))
                                || (isNightly
                                        && newest.made().isAfter(found.time())
                                        && (found.problem().isPresent() || isAtNewPlace(newest, found))))
                .orElse(isNightly);
        try {
            return config.verifyDays() > 0
                    && isDue
                    && takeDuty(!newest.entry().target().isInside(lake.data())).isPresent();
        } catch (SQLException _) {
            return false; // the database reports that itself
        }
    }

    private static boolean isAtNewPlace(Backup newest, Verification last) {
        return newest.protection().isEncrypted()
                && !last.location().startsWith(newest.entry().target().location() + "/");
    }

    /** Only with certificates can {@code pg_dump} fail to connect where the lake succeeds, so only then it is run. */
    private void checkPrograms() {
        Instant now = Instant.now();
        if (now.isAfter(nextCheck)) {
            DatabaseTls tls = lake.database().options().tls();
            programProblem = DumpCheck.programs(
                    lake.database(), tls.verifies() || tls.key().isPresent());
            nextCheck = now.plus(programProblem.isPresent() ? config.quiet() : CHECK_EVERY);
        }
    }

    private void refresh() {
        second = places.findSecond().map(target -> Listing.read(target, second, places));
        local = places.findLocal().map(target -> Listing.read(target, local, places));
        publish();
    }

    private void publish() {
        Optional<Listing> main = second.filter(listing ->
                        places.orderNightly(listing.target(), listing.entries()).isPresent())
                .or(() -> local);
        state = new BackupState(
                second,
                local,
                programProblem
                        .map(why -> "Backups are unavailable. " + why)
                        .or(() -> main.flatMap(
                                        listing -> findFailure(listing.target().location()))
                                .map(Failure::why)),
                isElsewhere,
                main.map(listing -> Nights.overdue(findLast(listing), Instant.now(), ZoneId.systemDefault()))
                        .orElse(Duration.ZERO));
    }

    private void report() {
        reported = System.nanoTime();
        publish();
        reports.accept(new BackupReport(config, state).health());
    }
}
