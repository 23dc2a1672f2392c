package datapunk.lake.bus.indexes;

import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.bus.json.JsonField;
import java.util.Map;
import java.util.Optional;

/**
 * A problem, a recommendation or a limitation. It holds no user data.
 *
 * @param index empty if it is not about one index
 * @param detail PostgreSQL's or a module's own words, or empty
 * @param fix the job that resolves it
 * @param figures the numbers in the message, by name
 */
public record Finding(
        Code code, String index, String message, String detail, Optional<Action> fix, Map<String, Long> figures) {

    public Finding {
        figures = Map.copyOf(figures);
    }

    /** A finding without detail, fix or figures. */
    public Finding(Code code, String index, String message) {
        this(code, index, message, "", Optional.empty(), Map.of());
    }

    /** How much a finding matters. */
    public enum Severity {
        PROBLEM,
        ADVICE,
        NOTE
    }

    /** What was found. */
    public enum Code {
        MISSING(Severity.PROBLEM),
        INVALID(Severity.PROBLEM),
        CHANGED(Severity.PROBLEM),
        LEFTOVER(Severity.PROBLEM),
        CORRUPT(Severity.PROBLEM),
        DATA_DAMAGED(Severity.PROBLEM),
        BLOATED(Severity.ADVICE),
        UNUSED(Severity.ADVICE),
        SLOW_LOOKUP(Severity.ADVICE),
        UNVERIFIED(Severity.NOTE),
        NO_AMCHECK(Severity.NOTE),
        NO_PGSTATTUPLE(Severity.NOTE),
        NO_STATEMENTS(Severity.NOTE),
        YOUNG_STATISTICS(Severity.NOTE);

        private final Severity severity;

        Code(Severity severity) {
            this.severity = severity;
        }

        /** How much it matters. */
        public Severity severity() {
            return severity;
        }
    }

    /** The same finding with a fix. */
    public Finding fixedBy(Action action) {
        return new Finding(code, index, message, detail, Optional.of(action), figures);
    }

    /** The same finding with a detail. */
    public Finding because(String why) {
        return new Finding(code, index, message, why, fix, figures);
    }

    /** The same finding with figures. */
    public Finding with(Map<String, Long> numbers) {
        return new Finding(code, index, message, detail, fix, numbers);
    }

    /** Returns the severity of its code. */
    @JsonField("severity")
    Severity getSeverity() {
        return code.severity();
    }
}
