package datapunk.lake.store.query.entry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.FaultException;
import org.junit.jupiter.api.Test;

final class EntryBudgetTest {
    @Test
    void aQueryThatNeedsTooMuchMemoryIsRefused() {
        var budget = new EntryBudget(10_000);
        budget.add(2_000);
        assertEquals(
                "too-many-entries",
                assertThrows(FaultException.class, () -> budget.add(2_000))
                        .fault()
                        .code());
    }
}
