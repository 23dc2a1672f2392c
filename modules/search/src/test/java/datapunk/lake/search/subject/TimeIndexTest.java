package datapunk.lake.search.subject;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TimeIndexTest {

    @Test
    void findsWhatATreeFinds() {
        var random = new Random(1);
        var index = new TimeIndex<Integer>();
        NavigableMap<Long, Integer> tree = new TreeMap<>();
        long start = 0;
        for (int i = 0; i < 200; i++) {
            for (long time = -1; time <= start + 1; time++) {
                assertEquals(readValue(tree.floorEntry(time)), index.findUntil(time));
                assertEquals(readValue(tree.ceilingEntry(time)), index.findFrom(time));
                assertEquals(List.copyOf(tree.subMap(time, time + 5).values()), index.listBetween(time, time + 5));
            }
            start += random.nextInt(4);
            index.add(start, i);
            tree.put(start, i);
        }
        assertEquals(List.of(), index.listBetween(start, 0));
    }

    private static Integer readValue(Map.Entry<Long, Integer> entry) {
        return entry == null ? null : entry.getValue();
    }
}
