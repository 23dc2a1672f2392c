package datapunk.lake.warming;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.warming.Decision.CandidateState;
import java.util.List;
import org.junit.jupiter.api.Test;

class SuggestionTest {
    private static final int RULE = 3;

    private final FakeCache cache = new FakeCache(WarmerConfig.DEFAULT);
    private int number;

    private QuestionKey newKey(int user) {
        var key = new QuestionKey(user, QuestionKey.Kind.PAGE, 0, number++, 0, 0);
        return cache.warmer.spared(key) ? newKey(user) : key;
    }

    private Decision suggest(QuestionKey key, double prior) {
        cache.warmer.suggest(List.of(new Suggestion(key, RULE, prior)));
        return cache.warmer.lastDecision(key).orElseThrow();
    }

    @Test
    void aNewWarmerFollowsThePriors() {
        QuestionKey likely = newKey(1);
        assertEquals(.4, suggest(likely, .4).probability(), .01);
        assertEquals(CandidateState.BELOW_THRESHOLD, suggest(newKey(1), .1).state());
        assertTrue(cache.request(likely));
        assertEquals(1, cache.loads.size());
    }

    @Test
    void learnsForEachUserHowOftenARuleIsRight() {
        for (int i = 0; i < 1_000; i++) {
            QuestionKey wanted = newKey(1);
            suggest(wanted, .1);
            suggest(newKey(2), .1);
            cache.request(wanted);
            cache.advanceTo(cache.now + 20_000);
        }
        assertEquals(CandidateState.LOADED, suggest(newKey(1), .1).state());
        assertEquals(CandidateState.BELOW_THRESHOLD, suggest(newKey(2), .1).state());
    }

    @Test
    void shortVisitsHoursApartTeachTheTrueProbability() {
        for (int visit = 0; visit < 3; visit++) {
            for (int i = 0; i < 900; i++) {
                QuestionKey key = newKey(1);
                suggest(key, .4);
                if (i % 4 == 0) {
                    cache.request(key);
                }
            }
            cache.advanceTo(cache.now + (120 * FakeCache.MINUTE));
            Decision next = suggest(newKey(1), .4);
            assertEquals(.25, next.probability(), .03);
            assertEquals(CandidateState.LOADED, next.state());
        }
    }

    @Test
    void aSuspensionDuringAPrefetchDoesNotEndWarming() {
        cache.loadMillis = 480 * FakeCache.MINUTE;
        suggest(newKey(1), .4);
        cache.loadMillis = 0;
        cache.request(newKey(1));
        assertEquals(CandidateState.LOADED, suggest(newKey(1), .8).state());
    }

    @Test
    void hashesDoNotTakeThePlacesOfKeysThatCanBeLoadedAfterARestart() {
        QuestionKey page = newKey(1);
        QuestionKey tile = QuestionKey.tile(1, 3, 4, 2);
        List.of(page, page, tile).forEach(cache::request);
        assertEquals(List.of(tile), cache.warmer.hottest(1));
    }

    @Test
    void waitsWhileTheDatabaseIsBusy() {
        cache.busy = true;
        assertEquals(CandidateState.QUEUED, suggest(newKey(1), .4).state());
        cache.busy = false;
        cache.advanceTo(cache.now + 1_000);
        assertEquals(1, cache.loads.size());
    }

    @Test
    void readPrefetchesCostNoBudget() {
        cache.loadMillis = 100;
        for (int i = 0; i < 100; i++) {
            QuestionKey key = newKey(1);
            suggest(key, .2);
            assertTrue(cache.request(key));
        }
    }

    @Test
    void afterThreeSecondsOfUnreadPrefetchesOnlyLikelyOnesAreLoaded() {
        cache.loadMillis = 100;
        for (int i = 0; i < 50; i++) {
            suggest(newKey(1), .2);
        }
        assertEquals(30, cache.loads.size());
        assertEquals(CandidateState.LOADED, suggest(newKey(1), .8).state());
    }
}
