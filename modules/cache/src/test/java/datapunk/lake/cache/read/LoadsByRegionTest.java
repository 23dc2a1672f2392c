package datapunk.lake.cache.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoadsByRegionTest {
    private static final Owner ANNA = new Owner(1);
    private static final Owner BEN = new Owner(2);
    private final LoadsByRegion loads = new LoadsByRegion(100);
    private final List<Question> running = new ArrayList<>();

    private Future<Question> load(Question question) {
        return loads.bulkhead(question).submit(() -> {
            running.add(question);
            return Promise.<Question>promise().future();
        });
    }

    @Test
    void tooManyQuestionsOfOneOwnerAreRefusedAtOnceAndDelayNobodyElse() {
        List<Future<Question>> asked = new ArrayList<>();
        for (int i = 0; i < 216; i++) {
            asked.add(load(new Question.Summary(ANNA)));
        }
        assertEquals(4, running.size());
        assertFalse(asked.get(3).isComplete());
        assertFalse(asked.get(88).isComplete());
        for (Future<Question> refused : asked.subList(4, 88)) {
            assertEquals(
                    "too-many-loads", ((FaultException) refused.cause()).fault().code());
        }
        Question tile = new Question.Tile(ANNA, 0, 0, 0, Period.ALWAYS);
        load(tile);
        Question other = new Question.Summary(BEN);
        load(other);
        assertTrue(running.containsAll(List.of(tile, other)));
    }

    @Test
    void manyTilesOfOneOwnerDelayNoTileOfAnother() {
        for (int x = 0; x < 1_000; x++) {
            load(new Question.Tile(ANNA, 10, x, 0, Period.ALWAYS));
        }
        Question tile = new Question.Tile(BEN, 0, 0, 0, Period.ALWAYS);
        load(tile);
        assertEquals(tile, running.getLast());
    }
}
