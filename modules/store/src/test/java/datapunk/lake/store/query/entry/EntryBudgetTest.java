package datapunk.lake.store.query.entry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.FaultException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class EntryBudgetTest {
    private static final int STEP = 1 << 20;

    /** Adds until the budget is refused. */
    private static String refusal(EntryBudget budget) {
        return assertThrows(
                        FaultException.class, () -> IntStream.range(0, 1 << 20).forEach(_ -> budget.add(STEP)))
                .fault()
                .code();
    }

    @Test
    void aQueryThatNeedsTooMuchMemoryIsRefusedAloneOrWithOthers() {
        try (var first = new EntryBudget();
                var second = new EntryBudget()) {
            first.add(2 * STEP);
            assertEquals("database-busy", refusal(second));
        }
        try (var alone = new EntryBudget()) {
            assertEquals("too-many-entries", refusal(alone));
        }
    }
}
