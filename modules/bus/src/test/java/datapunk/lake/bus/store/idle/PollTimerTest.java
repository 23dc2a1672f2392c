package datapunk.lake.bus.store.idle;

import datapunk.lake.bus.Bus;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class PollTimerTest {
    @Test
    void pollsAtOnceWhenTheDatabaseIsInUseAgain(Vertx vertx, VertxTestContext test) {
        Bus bus = Bus.of(vertx);
        vertx.runOnContext(_ -> {
            PollTimer.start(vertx, bus, Duration.ofDays(1).toMillis(), test::completeNow);
            bus.publish(IdleApi.CHANGED, new IdleApi.Idleness(false));
        });
    }
}
