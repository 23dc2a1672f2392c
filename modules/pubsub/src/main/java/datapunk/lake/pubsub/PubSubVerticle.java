package datapunk.lake.pubsub;

import com.google.cloud.pubsub.v1.AckReplyConsumer;
import com.google.pubsub.v1.PubsubMessage;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.ingest.KeylessSource;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Hands in what is pulled, acknowledges what is committed, and begins again when the client has given up. */
final class PubSubVerticle extends VerticleBase {
    private static final long TICK_MILLIS = 500;
    private static final int LONGEST_PAUSE_TICKS = 120;

    /** A refused message comes again at once, so the refusal waits. */
    private static final long REFUSAL_MILLIS = 1_000;

    private final Bus bus;
    private final PubSubConfig config;
    private final KeylessSource source;
    private Future<Pull> pull = Future.failedFuture(StreamWatch.CONNECTING);
    private long timer;
    private int pause;
    private int paused;

    PubSubVerticle(Bus bus, PubSubConfig config) {
        this.bus = bus;
        this.config = config;
        this.source = new KeylessSource(bus, "Pub/Sub");
    }

    @Override
    public Future<?> start() {
        timer = vertx.setPeriodic(1, TICK_MILLIS, _ -> tick());
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        vertx.cancelTimer(timer);
        return close();
    }

    private Future<?> close() {
        return pull.compose(open -> vertx.executeBlocking(() -> {
                    open.close();
                    return Done.DONE;
                }))
                .otherwise(Done.DONE);
    }

    private void tick() {
        bus.ask(MonitorApi.REPORT, report());
        boolean over = pull.failed() || pull.succeeded() && pull.result().hasGivenUp();
        if (over && ++paused > pause) {
            paused = 0;
            pause = Math.clamp(2L * pause, 1, LONGEST_PAUSE_TICKS);
            pull = close().compose(_ -> source.owner())
                    .compose(_ -> vertx.executeBlocking(() ->
                            new Pull(config, (message, reply) -> context.runOnContext(_ -> take(message, reply)))));
        }
    }

    private void take(PubsubMessage pulled, AckReplyConsumer reply) {
        pause = 0;
        source.receive(message(pulled))
                .onComplete(_ -> reply.ack(), _ -> vertx.setTimer(REFUSAL_MILLIS, _ -> reply.nack()));
    }

    /** It counts as received when it was published, so that a record without a time is the same at each delivery. */
    private static Message message(PubsubMessage pulled) {
        Map<String, String> parameters = new HashMap<>(pulled.getAttributesMap());
        parameters
                .keySet()
                .removeIf(
                        name -> name.startsWith("goog") || Message.CREDENTIALS.contains(name.toLowerCase(Locale.ROOT)));
        String topic = Objects.toString(parameters.remove("topic"), "");
        Instant published = Instant.ofEpochSecond(
                pulled.getPublishTime().getSeconds(), pulled.getPublishTime().getNanos());
        return new Message(pulled.getData().toByteArray(), "", parameters, topic, App.OTHER, published.toEpochMilli());
    }

    private Report report() {
        List<Metric> metrics = source.metrics("lake_pubsub_messages_total");
        Optional<String> trouble = pull.succeeded()
                ? pull.result().trouble()
                : Optional.of(pull.failed() ? String.valueOf(pull.cause().getMessage()) : StreamWatch.CONNECTING);
        return trouble.map(why -> new Report("pubsub", Status.DOWN, why, metrics))
                .orElseGet(() -> source.report("pubsub", "Pulling " + config.subscription() + ".", metrics));
    }
}
