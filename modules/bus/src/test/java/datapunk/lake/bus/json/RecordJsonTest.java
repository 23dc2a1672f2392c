package datapunk.lake.bus.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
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

    @Test
    void writesEveryKindOfOptionalAsItsValueOrNull() {
        record Optionals(Optional<String> a, OptionalInt b, OptionalLong c, OptionalDouble d) {}
        var full = new Optionals(Optional.of("x"), OptionalInt.of(1), OptionalLong.of(2), OptionalDouble.of(3.5));
        var empty = new Optionals(Optional.empty(), OptionalInt.empty(), OptionalLong.empty(), OptionalDouble.empty());
        assertEquals(
                "{\"a\":\"x\",\"b\":1,\"c\":2,\"d\":3.5}",
                RecordJson.write(full).encode());
        assertEquals(
                "{\"a\":null,\"b\":null,\"c\":null,\"d\":null}",
                RecordJson.write(empty).encode());
    }
}
