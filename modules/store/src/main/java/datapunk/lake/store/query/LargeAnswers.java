package datapunk.lake.store.query;

import datapunk.lake.bus.store.Answer;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Builds very large answers one at a time, because each can take a third of the default heap. */
final class LargeAnswers {
    private static final Semaphore TURN = new Semaphore(1, true);

    private LargeAnswers() {}

    static Answer build(Supplier<Answer> answer) {
        TURN.acquireUninterruptibly();
        try {
            return answer.get();
        } finally {
            TURN.release();
        }
    }
}
