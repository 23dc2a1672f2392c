package datapunk.lake.store.query.ways;

import static datapunk.lake.store.query.ways.MadeUpLife.X;
import static datapunk.lake.store.query.ways.MadeUpLife.Y;
import static datapunk.lake.store.query.ways.MadeUpLife.ZOOM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.store.ways.PackedTraces;
import datapunk.lake.store.ways.Trace;
import datapunk.lake.store.ways.Traffic;
import datapunk.lake.timeline.move.TravelMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BoundedPackTest {
    @Test
    void boxesChooseTheSameTracesAsUnpackingEachOfThem() {
        var random = new Random(7);
        var life = new MadeUpLife();
        for (int i = 0; i < 300; i++) {
            int seconds = i % 10 == 0 ? 1_000 : 30; // Every tenth journey has no line, as its points are too rare.
            double reach = i % 2 == 0 ? 1_500 : 6_000;
            life.go(
                    TravelMode.CYCLE,
                    150,
                    seconds,
                    10,
                    random.doubles(6, -reach, reach).toArray());
        }
        byte[] bytes = life.pack(Traffic.STREET, Sheet.of(Traffic.STREET, ZOOM, X, Y));
        var pack = new BoundedPack(bytes);
        for (int tile = 0; tile < 25; tile++) {
            var trail = new Trail(Sheet.of(Traffic.STREET, ZOOM, X - 2 + (tile % 5), Y - 2 + (tile / 5)));
            List<Integer> expected = unpackTouching(bytes, trail);
            assertTrue(expected.size() < 300 && (tile != 12 || expected.size() > 50), "the sheet has some journeys");
            assertEquals(
                    expected,
                    pack.findTouching(trail).stream()
                            .map(BoundedPack.Box::offset)
                            .toList());
        }
    }

    private static List<Integer> unpackTouching(byte[] bytes, Trail trail) {
        List<Integer> offsets = new ArrayList<>();
        var trace = new Trace();
        int next;
        for (int offset = 0; offset < bytes.length; offset = next) {
            next = PackedTraces.read(bytes, offset, trace);
            if (trail.touches(trace)) {
                offsets.add(offset);
            }
        }
        return offsets;
    }
}
