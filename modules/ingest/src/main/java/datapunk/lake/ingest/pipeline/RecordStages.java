package datapunk.lake.ingest.pipeline;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.ingest.batch.EnrichedBatch;
import datapunk.lake.ingest.batch.ObservationBatch;
import datapunk.lake.ingest.batch.RawBatch;
import datapunk.lake.ingest.batch.ValidBatch;
import datapunk.lake.ingest.enrich.EnrichVerticle;
import datapunk.lake.ingest.enrich.Enricher;
import datapunk.lake.ingest.transform.TransformVerticle;
import datapunk.lake.ingest.transform.Transformer;
import datapunk.lake.ingest.validate.ValidateVerticle;
import datapunk.lake.ingest.validate.Validator;
import io.vertx.core.Future;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The stages that turn records into observations, and their order, for imports and live data alike. The output type of
 * one stage is the input type of the next, so another order does not compile.
 */
public final class RecordStages {
    private static final Step<RawBatch, ValidBatch> VALIDATE =
            new Step<>(Stage.VALIDATE, ValidateVerticle.VALIDATE, workers -> workers.validator()::validate);
    private static final Step<ValidBatch, ObservationBatch> TRANSFORM =
            new Step<>(Stage.TRANSFORM, TransformVerticle.TRANSFORM, workers -> workers.transformer()::transform);
    private static final Step<ObservationBatch, EnrichedBatch> ENRICH =
            new Step<>(Stage.ENRICH, EnrichVerticle.ENRICH, workers -> workers.enricher()::enrich);

    private RecordStages() {}

    /** The objects that do the work of the stages, for one thread. */
    public record Workers(Validator validator, Transformer transformer, Enricher enricher) {}

    /** A stage, with both ways to reach it: the call of its verticle, and its method. */
    private record Step<I extends BusMessage, O extends BusMessage>(
            Stage stage, Call<I, O> call, Function<Workers, Function<I, O>> method) {}

    private interface Transport {
        <I extends BusMessage, O extends BusMessage> Future<O> send(Step<I, O> step, I input);
    }

    /**
     * Sends a batch through the verticles of the stages.
     *
     * @param passed receives each stage that the batch has passed
     */
    static Future<EnrichedBatch> overBus(Bus bus, StageMetrics metrics, RawBatch batch, Consumer<Stage> passed) {
        var transport = new Transport() {
            @Override
            public <I extends BusMessage, O extends BusMessage> Future<O> send(Step<I, O> step, I input) {
                return bus.ask(step.call(), input);
            }
        };
        return new Run(transport, metrics, batch, passed).all();
    }

    /** Runs the stages on the calling thread, which is cheaper for a few records. */
    public static EnrichedBatch directly(
            Workers workers, StageMetrics metrics, RawBatch batch, Consumer<Stage> passed) {
        var transport = new Transport() {
            @Override
            public <I extends BusMessage, O extends BusMessage> Future<O> send(Step<I, O> step, I input) {
                return Future.succeededFuture(step.method().apply(workers).apply(input));
            }
        };
        return StageMetrics.resultOf(new Run(transport, metrics, batch, passed).all());
    }

    private record Run(Transport transport, StageMetrics metrics, RawBatch batch, Consumer<Stage> passed) {
        Future<EnrichedBatch> all() {
            int unreadable = batch.rejects().size();
            count(Stage.READ, unreadable);
            return step(VALIDATE, batch)
                    .onSuccess(valid ->
                            metrics.count(Stage.VALIDATE, 0, valid.rejects().size() - unreadable))
                    .compose(valid -> step(TRANSFORM, valid))
                    .compose(observations -> step(ENRICH, observations));
        }

        private <I extends BusMessage, O extends BusMessage> Future<O> step(Step<I, O> step, I input) {
            return metrics.run(step.stage(), () -> transport.send(step, input)).onSuccess(_ -> count(step.stage(), 0));
        }

        private void count(Stage stage, long rejects) {
            metrics.count(stage, batch.to() - batch.from(), rejects);
            passed.accept(stage);
        }
    }
}
