package datapunk.lake.store.source;

import datapunk.lake.bus.store.source.SourceView;
import datapunk.lake.bus.store.source.SourceView.State;
import datapunk.lake.bus.store.source.SourceView.Supply;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * How a source is refreshed, and when new data is expected from it.
 *
 * <p>Two clocks run. A source has <em>stopped</em> when its last record is older than its interval, however recently it was
 * imported. An export is <em>due</em> one interval after the last import. An archive of 2019 that is imported today has
 * therefore stopped at once, but its reminder comes in 90 days.
 *
 * @param refreshed when its latest export was imported, or its connection last synced. Sample data has no such day
 * @param interval in days, or 0 if no new data is expected
 */
record SourceSchedule(
        String id, String name, Supply supply, Optional<LocalDate> refreshed, int interval, boolean ended) {

    /** Finds the day on which the next export is due. Connections and devices have alerts of their own. */
    Optional<LocalDate> findDueDay() {
        return refreshed
                .filter(_ -> supply == Supply.IMPORT && interval > 0 && !ended)
                .map(day -> day.plusDays(interval));
    }

    SourceView describe(RecordedDays days, LocalDate today) {
        return new SourceView(
                id, name, supply, findState(days, today), refreshed, interval, findDueDay(), days.describe());
    }

    private State findState(RecordedDays days, LocalDate today) {
        if (ended) {
            return State.ENDED;
        }
        if (interval == 0) {
            return State.OCCASIONAL;
        }
        if (hasStopped(days, today)) {
            return State.STOPPED;
        }
        return findDueDay().filter(due -> !due.isAfter(today)).isPresent() ? State.DUE : State.CURRENT;
    }

    /** A connection that syncs is up to date even if its server has nothing new. */
    private boolean hasStopped(RecordedDays days, LocalDate today) {
        boolean isSynced = supply == Supply.CONNECTION;
        int longestSilence = isSynced ? interval : Math.max(interval, days.findShortestGap());
        return (isSynced ? refreshed : days.findLast())
                .filter(day -> ChronoUnit.DAYS.between(day, today) > longestSilence)
                .isPresent();
    }
}
