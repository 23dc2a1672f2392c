package datapunk.lake.alerts.rule;

import java.util.List;

/** The result of checking a rule. */
public sealed interface Verdict {
    /** There is no problem. */
    Verdict CLEAR = new Found(List.of());

    /** The problem, if there is one. */
    static Verdict of(boolean problem, Finding finding) {
        return problem ? new Found(List.of(finding)) : CLEAR;
    }

    /** All problems. Alerts with other subjects resolve. */
    record Found(List<Finding> findings) implements Verdict {}

    /** This process cannot tell, so nothing changes. */
    record Unknown() implements Verdict {}

    /**
     * This process does not use the feature. Alerts from before its start resolve, because the feature may have been
     * turned off. Later ones are from a process that uses it.
     */
    record Unused() implements Verdict {}
}
