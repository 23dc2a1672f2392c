package datapunk.lake.alerts;

import datapunk.lake.alerts.check.Checks;
import datapunk.lake.alerts.check.PartReports;
import datapunk.lake.alerts.rule.Rule;
import datapunk.lake.alerts.rule.Verdict;
import datapunk.lake.alerts.state.Alert;
import datapunk.lake.alerts.state.AlertLog;
import datapunk.lake.alerts.state.Preferences;
import datapunk.lake.alerts.state.Tracker;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.alerts.AlertApi;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/** Evaluates all rules. Every process does so; the logs let only one of them make each change. Blocks; for one thread. */
final class Evaluator {
    private static final Logger LOG = Logger.getLogger(Evaluator.class.getName());

    /** A longer gap between two rounds means that the machine was suspended. */
    private static final int GAP_INTERVALS = 10;

    private static final Duration COPY_PERIOD = Duration.ofDays(1);

    private final AlertStore store;
    private final Checks checks;
    private final Dispatcher dispatcher;
    private final String hostPrefix;
    private final Duration longestGap;
    private final Tracker tracker;

    /** The versions of this host's alerts that this process has copied to the database. */
    private Set<Alert> copied = Set.of();

    private Instant previous = Instant.MAX;

    Evaluator(AlertStore store, Checks checks, Dispatcher dispatcher, Instant start, Duration interval) {
        this.store = store;
        this.checks = checks;
        this.dispatcher = dispatcher;
        this.hostPrefix = checks.hostPrefix();
        this.longestGap = interval.multipliedBy(GAP_INTERVALS);
        this.tracker = new Tracker(start);
    }

    /** This host's rules come first, because they must not wait for the database. */
    void round(PartReports reports, Instant now) {
        if (previous.isBefore(now.minus(longestGap)) || now.isBefore(previous)) {
            tracker.reset(_ -> true); // after a suspension, or when the clock was set back
        }
        previous = now;
        AlertStore.Snapshot snapshot = store.readOrLast(reports);
        Preferences preferences = snapshot.preferences();
        evaluate(true, store.folder, store.folder.read(), preferences, reports, now);
        dispatcher.dispatch(store.folder, store.folder.read(), preferences, now);
        if (!snapshot.current() || !reports.isWritable()) {
            tracker.reset(rule -> !rule.isLocal());
            return;
        }
        try {
            boolean changed = evaluate(false, store.database, snapshot.alerts(), preferences, reports, now);
            List<Alert> stored = changed ? store.read().alerts() : snapshot.alerts();
            dispatcher.dispatch(
                    store.database,
                    stored.stream().filter(alert -> !alert.rule().isLocal()).toList(),
                    preferences,
                    now);
            copy(stored, now);
            store.database.prune(stored, now);
        } catch (FaultException e) {
            LOG.fine(() -> "event=alerts-not-stored code=" + e.fault().code());
        }
    }

    private boolean evaluate(
            boolean local, AlertLog log, List<Alert> known, Preferences preferences, PartReports reports, Instant now) {
        boolean changed = false;
        for (Rule rule : Rule.values()) {
            if (rule.isLocal() == local) {
                changed |= tracker.apply(rule, verdict(rule, preferences.view(rule), reports, now), log, known, now);
            }
        }
        return changed;
    }

    /** A check that fails does not hold up the others. */
    private Verdict verdict(Rule rule, AlertApi.RuleView setting, PartReports reports, Instant now) {
        try {
            return setting.enabled() ? checks.run(rule, setting.threshold(), reports, now) : Verdict.CLEAR;
        } catch (FaultException e) {
            LOG.fine(() -> "event=alert-check-failed rule=" + rule.code() + " code="
                    + e.fault().code());
            return new Verdict.Unknown();
        }
    }

    /** Copies this host's alerts to the database, and resolves copies whose original was deleted with its file. */
    private void copy(List<Alert> stored, Instant now) {
        List<Alert> local = store.folder.read(); // after the copies were read, so that it has all their originals
        Set<UUID> ids = local.stream().map(Alert::id).collect(Collectors.toSet());
        stored.stream()
                .filter(alert ->
                        alert.isActive() && alert.subject().startsWith(hostPrefix) && !ids.contains(alert.id()))
                .forEach(orphan -> store.database.replace(orphan.resolve(now)));
        local.stream()
                .filter(alert -> !copied.contains(alert))
                .filter(alert -> alert.resolved()
                        .map(time -> time.isAfter(now.minus(COPY_PERIOD)) || isActiveIn(stored, alert))
                        .orElse(alert.rule() != Rule.QUORUM_LOST))
                .forEach(store.database::copy);
        copied = Set.copyOf(local);
    }

    private static boolean isActiveIn(List<Alert> stored, Alert alert) {
        return stored.stream().anyMatch(copy -> copy.id().equals(alert.id()) && copy.isActive());
    }
}
