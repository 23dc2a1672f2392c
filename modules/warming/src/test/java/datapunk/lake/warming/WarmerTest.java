package datapunk.lake.warming;

import static datapunk.lake.warming.FakeCache.MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.warming.Decision.CandidateState;
import datapunk.lake.warming.Warmer.Outcome;
import datapunk.lake.warming.WarmerReport.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarmerTest {
    private static final int USER = 1;

    private final FakeCache cache = new FakeCache(WarmerConfig.DEFAULT);
    private int hits;

    /** A display requests some sums every five minutes, while a phone invalidates them every ten. */
    private void pollAndInvalidate(int keys, long minutes) {
        long end = cache.now + minutes * MINUTE;
        for (long t = cache.now; t < end; t += 5 * MINUTE) {
            cache.advanceTo(t);
            for (int i = 0; i < keys; i++) {
                hits += cache.request(QuestionKey.span(USER, 4, i)) ? 1 : 0;
            }
            if (t / (5 * MINUTE) % 2 == 0) {
                cache.advanceTo(t + MINUTE);
                cache.warmer.onIngest(USER);
                for (int i = 0; i < keys; i++) {
                    cache.invalidate(QuestionKey.span(USER, 4, i));
                }
            }
        }
        cache.advanceTo(end);
    }

    private static long spared(FakeCache cache, int keys) {
        long spared = 0;
        for (int i = 0; i < keys; i++) {
            spared += cache.warmer.spared(QuestionKey.span(USER, 4, i)) ? 1 : 0;
        }
        return spared;
    }

    @Test
    void learnsWhatIsRequestedAgainAfterEachChange() {
        pollAndInvalidate(20, 24 * 60);
        assertTrue(cache.loads.size() > 200, () -> cache.loads.size() + " loads");
        hits = 0;

        pollAndInvalidate(20, 100);

        assertTrue(hits >= 20 * 20 - 10 * spared(cache, 20) - 10, () -> hits + " hits of 400");
        WarmerReport report = cache.warmer.report();
        assertEquals(Status.ON, report.status());
        assertTrue(report.counts().usefulShare().orElse(0) > .9, report::sentence);
        assertTrue(report.learning().scored() > 1_000, () -> "" + report.learning());
    }

    @Test
    void saysWhyAKeyWasPrefetched() {
        pollAndInvalidate(20, 24 * 60);

        QuestionKey key = QuestionKey.span(USER, 4, 3);
        Decision decision = cache.warmer.lastDecision(key).orElseThrow();
        assertEquals(CandidateSource.INVALIDATED, decision.source());
        assertTrue(decision.sentence().startsWith("Considered after a change invalidated the cached result: "));
        assertTrue(decision.probability() >= decision.threshold());
    }

    @Test
    void neverPrefetchesAKeyOfTheControlGroup() {
        pollAndInvalidate(200, 24 * 60);

        long spared = spared(cache, 200);
        assertTrue(spared >= 3 && spared <= 20, () -> spared + " spared");
        for (int i = 0; i < 200; i++) {
            QuestionKey key = QuestionKey.span(USER, 4, i);
            if (cache.warmer.spared(key)) {
                assertTrue(cache.loads.stream().noneMatch(load -> load.endsWith(" " + key)));
                assertEquals(
                        CandidateState.SPARED,
                        cache.warmer.lastDecision(key).orElseThrow().state());
            }
        }
        assertTrue(cache.warmer.report().control().gainPp().orElse(0) > 10);
    }

    @Test
    void oneKeyInTwentyBelongsToTheControlGroup() {
        int spared = 0;
        for (int x = 0; x < 100; x++) {
            for (int y = 0; y < 100; y++) {
                spared += cache.warmer.spared(QuestionKey.tile(x % 7, 12, x, y)) ? 1 : 0;
            }
        }

        assertEquals(500, spared, 80);
    }

    @Test
    void prefetchesNothingWhileTheDatabaseIsBusyOrWarmingIsOff() {
        pollAndInvalidate(20, 24 * 60);
        int loads = cache.loads.size();
        cache.busy = true;
        pollAndInvalidate(20, 60);
        assertEquals(loads, cache.loads.size());
        assertEquals(Status.PAUSED, cache.warmer.report().status());

        cache.busy = false;
        cache.warmer.configure(WarmerConfig.DEFAULT.with(false, false));
        cache.advanceTo(cache.now + 5 * MINUTE);
        int off = cache.loads.size();
        pollAndInvalidate(20, 60);
        assertEquals(off, cache.loads.size());
        assertEquals(Status.OFF, cache.warmer.report().status());
        cache.warmer.configure(WarmerConfig.DEFAULT);
        pollAndInvalidate(20, 60);
        assertTrue(cache.loads.size() > off);
    }

    @Test
    void pausesAfterFailedLoads() {
        pollAndInvalidate(20, 24 * 60);
        cache.outcome = Outcome.FAILED;
        int before = cache.loads.size();
        pollAndInvalidate(20, 10);

        assertTrue(cache.loads.size() - before <= 15, () -> cache.loads.size() - before + " tries");
    }

    @Test
    void switchesItselfOffWhenNothingIsRead() {
        pollAndInvalidate(20, 24 * 60);
        for (int round = 0; round < 12; round++) {
            cache.advanceTo(cache.now + 10 * MINUTE);
            for (int i = 0; i < 20; i++) {
                cache.invalidate(QuestionKey.span(USER, 4, i));
            }
        }

        int loads = cache.loads.size();
        cache.advanceTo(cache.now + 60 * MINUTE);
        assertTrue(cache.loads.size() - loads < 20, () -> "still " + (cache.loads.size() - loads));
    }

    @Test
    void otherQuestionsAreNeverPrefetched() {
        for (int i = 0; i < 500; i++) {
            cache.advanceTo(cache.now + MINUTE);
            cache.request(QuestionKey.other(USER, i % 3));
            cache.invalidate(QuestionKey.other(USER, i % 3));
        }

        assertEquals(List.of(), cache.loads);
        assertEquals(List.of(), List.copyOf(cache.warmer.knownKeys(USER)));
    }

    @Test
    void theMostRequestedKeysArePrefetchedAfterARestart() {
        pollAndInvalidate(20, 24 * 60);
        byte[] snapshot = cache.warmer.snapshot();
        var fresh = new FakeCache(WarmerConfig.DEFAULT);
        fresh.now = cache.now + MINUTE;

        fresh.warmer.restore(snapshot);
        fresh.warmer.onRestart(List.of());
        fresh.advanceTo(fresh.now + 5 * MINUTE);

        assertTrue(fresh.loads.size() >= 20 - spared(cache, 20), () -> "" + fresh.loads);
        assertEquals(20, fresh.warmer.hottest(100).size());
        assertFalse(fresh.loads.isEmpty());
    }

    @Test
    void tilesFarApartAreNotTreatedAsOneView() {
        cache.request(QuestionKey.tile(USER, 16, 0, 0));
        cache.request(QuestionKey.tile(USER, 16, 65_535, 65_535));
        cache.advanceTo(cache.now + MINUTE);

        assertTrue(cache.warmer.report().learning().scored() < 10_000);
    }
}
