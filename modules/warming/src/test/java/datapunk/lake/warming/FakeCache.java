package datapunk.lake.warming;

import datapunk.lake.warming.Warmer.LoadResult;
import datapunk.lake.warming.Warmer.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** An unlimited cache and a database that answers at once, with a clock that the test advances. */
final class FakeCache implements Warmer.Cache {
    static final long MONDAY = 20_605 * 86_400_000L;
    static final long MINUTE = 60_000;

    final Set<QuestionKey> resident = new HashSet<>();
    final List<String> loads = new ArrayList<>();
    final Warmer warmer;
    long now = MONDAY;
    boolean busy;
    long loadMillis;
    Outcome outcome = Outcome.LOADED;

    FakeCache(WarmerConfig config) {
        warmer = new Warmer(config, this, () -> now);
    }

    @Override
    public boolean resident(QuestionKey key) {
        return resident.contains(key);
    }

    @Override
    public boolean busy() {
        return busy;
    }

    @Override
    public void load(QuestionKey key, Consumer<LoadResult> done) {
        loads.add(now + " " + key);
        if (outcome == Outcome.LOADED) {
            resident.add(key);
        }
        now += loadMillis;
        done.accept(new LoadResult(outcome, 10_000));
    }

    /** A request of a user. @return whether the answer was in memory */
    boolean request(QuestionKey key) {
        boolean hit = !resident.add(key);
        warmer.onRequest(key, hit, 10_000, 40);
        return hit;
    }

    void invalidate(QuestionKey key) {
        resident.remove(key);
        warmer.onInvalidation(key);
    }

    /** Advances the clock, with a tick each second. */
    void advanceTo(long end) {
        while (now < end) {
            now = Math.min(end, now + 1_000);
            warmer.tick();
        }
    }
}
