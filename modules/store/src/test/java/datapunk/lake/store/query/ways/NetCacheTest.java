package datapunk.lake.store.query.ways;

import static datapunk.lake.store.query.ways.MadeUpLife.X;
import static datapunk.lake.store.query.ways.MadeUpLife.Y;
import static datapunk.lake.store.query.ways.MadeUpLife.ZOOM;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Owner;
import datapunk.lake.store.ways.Traffic;
import datapunk.lake.timeline.move.TravelMode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NetCacheTest {
    private static final Sheet SHEET = Sheet.of(Traffic.STREET, ZOOM, X, Y);

    private final MadeUpLife life = new MadeUpLife();
    private final NetCache cache = new NetCache();

    private void commute(int times) {
        for (int i = 0; i < times; i++) {
            life.go(TravelMode.CYCLE, 150, 30, 10, -300, 500, 1800, 500);
        }
    }

    private NetCache.Loan borrow() {
        return cache.borrow(SHEET, Traffic.STREET, life.journeys(ZOOM, X, Y));
    }

    @Test
    void aNetIsLentToOneThreadAtATimeAndOnlyForTheSameJourneys() {
        commute(600);
        NetCache.Loan first = borrow();
        first.giveBack().run();

        assertSame(first.net(), borrow().net());
        assertNotSame(first.net(), borrow().net());
        first.giveBack().run();
        commute(1);
        assertNotSame(first.net(), borrow().net());
    }

    @Test
    void clearingDropsKeptNetsAndThoseOnLoan() {
        commute(600);
        NetCache.Loan kept = borrow();
        kept.giveBack().run();
        cache.clear();
        NetCache.Loan lent = borrow();
        cache.clear();
        lent.giveBack().run();

        assertNotSame(kept.net(), lent.net());
        assertNotSame(lent.net(), borrow().net());
    }

    @Test
    void aTileUnpacksEachPositionOnceMoreForANewNetAndNotAtAllForAKeptOne() {
        commute(602);
        WaysTile.NETS.clear();
        for (int passes : new int[] {2, 1}) {
            Journeys journeys = life.journeys(ZOOM, X, Y);
            long positions = journeys.countDecoded();
            new WaysTile(ZOOM, X, Y, new Hues(List.of())).draw(journeys, Selection.ALL);
            assertEquals(passes, (double) journeys.countDecoded() / positions, 0.2);
        }
    }

    @Test
    void anotherAccountNeverGetsTheSameNet() {
        assertNotEquals(
                new Journeys(new Owner(1)).identify(Traffic.STREET),
                new Journeys(new Owner(2)).identify(Traffic.STREET));
    }

    @Test
    void aKeptNetGivesTheSameTileAsANewOne() {
        commute(601);
        var later = new Selection(new Period(life.now(), Long.MAX_VALUE), Optional.empty());
        commute(3);
        byte[] fromNewNet = life.tile(ZOOM, X, Y, later);
        life.tile(ZOOM, X, Y);

        assertArrayEquals(fromNewNet, life.tile(ZOOM, X, Y, later));
    }
}
