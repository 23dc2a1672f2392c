package datapunk.lake.search.subject;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RangeSetTest {
    @Test
    void agreesWithASetOfAllItsNumbers() {
        var random = new Random(11);
        for (int round = 0; round < 300; round++) {
            var ranges = new RangeSet();
            var numbers = new BitSet();
            for (int added = 0; added < 8; added++) {
                int from = random.nextInt(60);
                int to = from + 1 + random.nextInt(10);
                ranges.add(from, to);
                numbers.set(from, to);
                int start = random.nextInt(70);
                int end = start + random.nextInt(30);
                assertEquals(numbers.get(start), ranges.contains(start));
                assertEquals(numbers.get(start, end).cardinality(), ranges.measureOverlap(start, end));
                assertEquals(numbers.nextSetBit(0), ranges.findFirst());
                assertEquals(numbers.length() - 1, ranges.findLast());
            }
        }
    }
}
