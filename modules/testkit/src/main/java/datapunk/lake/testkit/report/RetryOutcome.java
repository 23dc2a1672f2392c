package datapunk.lake.testkit.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The results of a run after some classes have run once more.
 *
 * @param classes the results that count
 * @param intermittent the first results of the classes that passed the second time
 * @param failures what failed in the second run
 */
record RetryOutcome(List<TestClass> classes, List<TestClass> intermittent, List<String> failures) {
    static RetryOutcome merge(List<TestClass> first, List<TestClass> second) {
        var outcome = new RetryOutcome(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (TestClass result : first) {
            Optional<TestClass> passed =
                    second.stream().filter(again -> clears(again, result)).findFirst();
            outcome.classes.add(passed.orElse(result));
            passed.ifPresent(_ -> outcome.intermittent.add(result));
        }
        second.forEach(again -> outcome.failures.addAll(again.failures()));
        return outcome;
    }

    /** A failed test that is skipped the second time has not passed. */
    private static boolean clears(TestClass again, TestClass first) {
        return again.name().equals(first.name())
                && !first.failures().isEmpty()
                && again.failures().isEmpty()
                && again.passed() > 0
                && Collections.disjoint(again.skipped(), first.traces().keySet());
    }
}
