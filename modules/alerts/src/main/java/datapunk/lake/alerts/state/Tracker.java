package datapunk.lake.alerts.state;

import datapunk.lake.alerts.rule.Finding;
import datapunk.lake.alerts.rule.Rule;
import datapunk.lake.alerts.rule.Verdict;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.logging.Logger;

/** Fires and resolves alerts according to the checks' verdicts. For one thread. */
public final class Tracker {
    private static final Logger LOG = Logger.getLogger(Tracker.class.getName());

    private final Instant processStart;

    /** Since when each problem has been seen without a break, by rule and subject. */
    private final Map<Rule, Map<String, Instant>> pending = new EnumMap<>(Rule.class);

    /** A tracker of a process that started at this time. */
    public Tracker(Instant processStart) {
        this.processStart = processStart;
    }

    /** Starts the delays of some rules again, because they were not checked for a while. */
    public void reset(Predicate<Rule> rules) {
        pending.keySet().removeIf(rules);
    }

    /**
     * Applies the verdict of one rule.
     *
     * @param known the log's alerts, read before the check ran, so that a stale verdict cannot undo a newer change
     * @return whether the log has changed
     */
    public boolean apply(Rule rule, Verdict verdict, AlertLog log, List<Alert> known, Instant now) {
        Map<String, Instant> before = Objects.requireNonNullElseGet(pending.remove(rule), HashMap::new);
        List<Alert> ofRule =
                known.stream().filter(alert -> alert.rule() == rule).toList();
        // Another process may have fired and resolved an alert between two rounds of this one.
        ofRule.forEach(alert -> alert.resolved()
                .filter(end -> !end.isAfter(now))
                .ifPresent(end ->
                        before.computeIfPresent(alert.subject(), (_, since) -> end.isAfter(since) ? end : since)));
        Map<String, Alert> active = new HashMap<>();
        ofRule.stream().filter(Alert::isActive).forEach(alert -> active.put(alert.subject(), alert));
        boolean changed = false;
        switch (verdict) {
            case Verdict.Unknown _ -> active.clear();
            case Verdict.Unused _ ->
                active.values().removeIf(alert -> alert.started().isAfter(processStart));
            case Verdict.Found found -> {
                for (Finding finding : found.findings()) {
                    Alert alert = active.remove(finding.subject());
                    if (alert != null) {
                        changed |= !alert.parameters().equals(finding.parameters())
                                && log.replace(alert.with(finding.parameters()));
                    } else if (isDue(rule, finding, before.getOrDefault(finding.subject(), now), now)) {
                        changed |= logged(log.add(Alert.fired(rule, finding, now)), "alert-fired", rule);
                    }
                }
            }
        }
        for (Alert alert : active.values()) {
            changed |= logged(log.replace(alert.resolve(now)), "alert-resolved", rule);
        }
        return changed;
    }

    /** No time is kept for an active alert, so after it resolves, a process with an older view waits the whole delay. */
    private boolean isDue(Rule rule, Finding finding, Instant since, Instant now) {
        if (finding.delay().isEmpty()) {
            return false;
        }
        boolean due = !now.isBefore(since.plus(finding.delay().get()));
        if (!due) {
            pending.computeIfAbsent(rule, _ -> new HashMap<>()).put(finding.subject(), since);
        }
        return due;
    }

    private static boolean logged(boolean done, String event, Rule rule) {
        if (done) {
            LOG.info(() -> "event=" + event + " rule=" + rule.code());
        }
        return done;
    }
}
