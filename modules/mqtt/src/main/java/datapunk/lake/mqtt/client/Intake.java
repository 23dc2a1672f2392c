package datapunk.lake.mqtt.client;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.ingest.KeylessSource;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.mqtt.messages.MqttPublishMessage;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Takes in what comes from the other broker. What cannot be committed is tried again while the connection lasts. */
final class Intake {
    private static final long RETRY_MILLIS = 1_000;

    private final Vertx vertx;
    private final KeylessSource source;
    private final Predicate<String> wanted;
    private long passedOver;

    /** @param wanted the topics that are taken in; a session may still have subscriptions of earlier settings */
    Intake(Vertx vertx, KeylessSource source, Predicate<String> wanted) {
        this.vertx = vertx;
        this.source = source;
        this.wanted = wanted;
    }

    /**
     * Succeeds when a message may be acknowledged.
     *
     * @param repeated whether the broker only repeats what is retained, which would bring back what was forgotten
     */
    Future<?> take(MqttPublishMessage packet, boolean repeated, BooleanSupplier connected) {
        if (!wanted.test(packet.topicName())) {
            return Future.succeededFuture();
        }
        if (repeated || packet.payload().length() == 0) {
            passedOver++;
            return Future.succeededFuture();
        }
        Promise<Done> kept = Promise.promise();
        keep(
                new Message(
                        packet.payload().getBytes(),
                        "",
                        Map.of(),
                        packet.topicName(),
                        App.OTHER,
                        System.currentTimeMillis()),
                kept,
                connected);
        return kept.future();
    }

    private void keep(Message message, Promise<Done> kept, BooleanSupplier connected) {
        source.receive(message).onComplete(_ -> kept.complete(Done.DONE), error -> {
            if (connected.getAsBoolean()) {
                vertx.setTimer(RETRY_MILLIS, _ -> keep(message, kept, connected));
            } else {
                kept.fail(error);
            }
        });
    }

    /** Number of messages that were empty, or only repeated. */
    long passedOver() {
        return passedOver;
    }
}
