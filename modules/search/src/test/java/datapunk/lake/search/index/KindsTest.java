package datapunk.lake.search.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.model.kind.KindGroup;
import java.util.List;
import org.junit.jupiter.api.Test;

class KindsTest {
    @Test
    void bothNumbersThatAStoredIndexHasForPurchasesBelongToMoneyAlone() {
        long purchases = Kinds.of("purchase");
        assertEquals(2, Long.bitCount(purchases));
        for (KindGroup group : KindGroup.values()) {
            assertEquals(group == KindGroup.MONEY ? purchases : 0, Kinds.of(List.of(group)) & purchases, group::code);
        }
    }
}
