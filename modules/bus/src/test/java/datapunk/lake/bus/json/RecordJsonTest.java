package datapunk.lake.bus.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecordJsonTest {
    private enum Size {
        VERY_SMALL,
        LARGE
    }

    private record Box(Object value) {}

    @Test
    void setsAndMapsAreSortedAndListsKeepTheirOrder() {
        var box = new Box(List.of(Set.of(Size.LARGE, Size.VERY_SMALL), Map.of(10, "b", 9, "a"), Optional.empty()));
        assertEquals("""
                {"value":[["very_small","large"],{"9":"a","10":"b"},null]}""", RecordJson.write(box).encode());
    }

    @Test
    void unknownTypesAreRefused() {
        var box = new Box(new byte[1]);
        assertThrows(IllegalArgumentException.class, () -> RecordJson.write(box));
    }
}
