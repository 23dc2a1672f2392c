package datapunk.lake.ingest.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.ingest.LiveApi.Receive;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.TailApi.TailAppended;
import datapunk.lake.ingest.pipeline.StageMetrics;
import datapunk.lake.model.Locality;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReceiverVerticleTest {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    private boolean needsAWorker(String body, int elements) {
        var onWorker = new AtomicBoolean();
        Bus bus = Bus.of(vertx);
        var receiver = new Receiver(
                vertx,
                new Gateways(bus),
                new Friends(bus),
                new GroupCommit(_ -> Future.succeededFuture(new TailAppended(false, Set.of()))),
                () -> new MessageStages(
                        Clock.systemUTC(),
                        _ -> {
                            onWorker.set(Context.isOnWorkerThread());
                            return Locality.UNKNOWN;
                        },
                        new StageMetrics(),
                        true));
        var phone = new Device(
                new Owner(1),
                "a",
                Optional.empty(),
                new Device.Profile("A", true, false, false, MessageSettings.of(App.OTHER)));
        var message = new Message(
                body.getBytes(StandardCharsets.UTF_8), "", Map.of(), "", App.OTHER, System.currentTimeMillis());
        assertEquals(
                elements,
                receiver.receive(new Receive(phone, message, Optional.empty()))
                        .await()
                        .elements());
        return onWorker.get();
    }

    @Test
    void aSinglePointIsReadAtOnce() {
        assertFalse(needsAWorker("lat=1&lon=1", 1));
    }

    @Test
    void aShortMessageThatTakesLongIsReadOnAWorker() {
        String body = "{\"lat\":1,\"lon\":1,\"x\":\"" + "x".repeat(1300) + "\",\"location\":"
                + Collections.nCopies(6_000, "{\"a\":1}") + "}";
        assertTrue(needsAWorker(body, 6_000));
    }
}
