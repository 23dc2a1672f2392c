package datapunk.lake.store.query.ways;

import static datapunk.lake.store.query.ways.MadeUpLife.X;
import static datapunk.lake.store.query.ways.MadeUpLife.Y;
import static datapunk.lake.store.query.ways.MadeUpLife.ZOOM;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import datapunk.lake.bus.store.Period;
import datapunk.lake.store.ways.Traffic;
import datapunk.lake.timeline.move.TravelMode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NetCacheTest {

    private final MadeUpLife life = new MadeUpLife();
    private final NetCache cache = new NetCache();

    private void commute(int times) {
        for (int i = 0; i < times; i++) {
            life.go(TravelMode.CYCLE, 150, 30, 10, -300, 500, 1800, 500);
        }
    }

    private NetCache.Loan borrow() {
        NetCache.Loan loan = life.borrow(cache, Traffic.STREET, ZOOM, X, Y);
        loan.findOrBuildNet();
        return loan;
    }

    @Test
    void aNetIsLentToOneThreadAtATimeAndOnlyForTheSameJourneys() {
        commute(600);
        NetCache.Loan first = borrow();
        first.giveBack();

        assertSame(first.findOrBuildNet(), borrow().findOrBuildNet());
        assertNotSame(first.findOrBuildNet(), borrow().findOrBuildNet());
        first.giveBack();
        commute(1);
        assertNotSame(first.findOrBuildNet(), borrow().findOrBuildNet());
    }

    @Test
    void clearingDropsKeptNetsAndThoseOnLoan() {
        commute(600);
        NetCache.Loan kept = borrow();
        kept.giveBack();
        cache.clear();
        NetCache.Loan lent = borrow();
        cache.clear();
        lent.giveBack();

        assertNotSame(kept.findOrBuildNet(), lent.findOrBuildNet());
        assertNotSame(lent.findOrBuildNet(), borrow().findOrBuildNet());
    }

    @Test
    void aWholeScreenOfTilesReadsItsTracesOnce() {
        commute(600);
        for (int i = 0; i < 60; i++) {
            NetCache.Loan loan = life.borrow(cache, Traffic.STREET, ZOOM, X + (i % 5), Y + (i % 4));
            loan.findOrBuildNet();
            loan.giveBack();
        }
        assertEquals(20, life.packsRead);
    }

    @Test
    void aNetIsBuiltForAnEntryThatWasKeptWithoutOne() {
        commute(600);
        byte[] expected = life.tile(ZOOM, X, Y);
        life.nets.clear();
        life.tile(ZOOM, X, Y, new Selection(new Period(life.now(), Long.MAX_VALUE), Optional.empty()));
        assertArrayEquals(expected, life.tile(ZOOM, X, Y));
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
