package datapunk.lake.cache.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.cache.AskSince;
import datapunk.lake.bus.cache.ServedAnswer;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.live.TailApi.TailFolded;
import datapunk.lake.bus.store.live.TailApi.TailGrew;
import datapunk.lake.cache.region.ConsistencyLevel;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TailGateTest {
    private static final Owner OWNER = new Owner(1);
    private static final Instant SENT = Instant.parse("2024-03-05T12:00:00Z");
    private static final ServedAnswer SERVED =
            new ServedAnswer(new Answer(Body.EMPTY, "", false, 1), 1, Optional.empty());

    private final Promise<Void> fold = Promise.promise();
    private final TailGate gate = new TailGate(_ -> fold.future(), _ -> Future.succeededFuture(SERVED));

    private void acknowledge(long number, ObservationKind kind) {
        gate.grew(new TailGrew(number, SENT, Change.of(OWNER, 0, Set.of(kind), new int[] {19_787}, new long[] {1})));
    }

    private Future<ServedAnswer> askAboutFixes(ConsistencyLevel level) {
        return gate.answer(new AskSince(new Question.Sources(OWNER), 0), level);
    }

    @Test
    void aQuestionWaitsOnlyForWhatMayChangeItsAnswer() {
        acknowledge(1, ObservationKind.BATTERY);
        assertTrue(askAboutFixes(ConsistencyLevel.BOUNDED).succeeded());
        acknowledge(2, ObservationKind.FIX);
        gate.folded(new TailFolded(OWNER, 1));
        Future<ServedAnswer> waiting = askAboutFixes(ConsistencyLevel.BOUNDED);
        assertFalse(waiting.isComplete());
        gate.folded(new TailFolded(OWNER, 2));
        assertTrue(askAboutFixes(ConsistencyLevel.BOUNDED).succeeded());
        fold.complete();
        assertEquals(SERVED, waiting.result());
    }

    @Test
    void withoutTheFoldAnAnswerSaysSinceWhenItIsStale() {
        acknowledge(1, ObservationKind.FIX);
        fold.fail("away");
        assertEquals(
                Optional.of(SENT),
                askAboutFixes(ConsistencyLevel.BOUNDED).result().staleSince());
    }

    @Test
    void aStrictQuestionWaitsForWhatOtherProcessesMayHaveAcknowledged() {
        assertFalse(askAboutFixes(ConsistencyLevel.STRICT).isComplete());
    }
}
