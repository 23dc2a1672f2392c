package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;

/**
 * The related query that some words stand for.
 *
 * @param isDefinite whether they speak of one record, as "my trip to Rome" does and "running" does not
 * @param isBeginning whether they mean the start of something that goes on, as "I moved to Rome" does
 */
record AnchorClause(HistoryQuery query, boolean isDefinite, boolean isBeginning) {
    /** Whether its operation picks one record. */
    boolean hasWinner() {
        return query.operation() != Operation.LIST && query.operation() != Operation.COUNT;
    }

    boolean isAbout(Subject subject) {
        return query.subject() == subject;
    }

    /** Whether its records last for days. */
    boolean isLong() {
        return isAbout(Subject.TRIPS) || isAbout(Subject.HOMES);
    }

    boolean isOnOneDay() {
        return query.from().isPresent() && query.from().equals(query.to());
    }
}
