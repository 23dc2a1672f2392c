package datapunk.lake.shards.move;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.shards.ShardsApi.Document;
import datapunk.lake.bus.store.shard.Residence;
import datapunk.lake.shards.peer.PeerClient;
import datapunk.lake.shards.peer.PeerVerticle;
import datapunk.lake.shards.residence.ResidenceCheck;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.state.StateFile;
import datapunk.lake.shards.state.StateStore;
import datapunk.lake.shards.step.LocalSteps;
import datapunk.lake.shards.step.LocalStorage;
import datapunk.lake.shards.step.StepCalls;
import datapunk.lake.shards.step.Workers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Answers the calls about moves, runs them on the coordinator, and checks this lake's fenced accounts. */
public final class MoveVerticle extends VerticleBase {
    private static final Logger LOG = Logger.getLogger(MoveVerticle.class.getName());

    private final Bus bus;
    private final StateStore states;
    private final Workers workers = new Workers();
    private final LocalSteps steps;
    private final StepCalls calls;
    private final MoveQueue queue;
    private final ResidenceCheck residences;
    private final StateFile stateFile;
    private final Consumer<String> onProblems;
    private final Map<String, Future<?>> jobs = new HashMap<>();
    private volatile boolean hasUnsettled = true;

    /**
     * A verticle for the shards in this store.
     *
     * @param onProblems receives what is wrong with this lake's accounts after each check; empty if nothing
     */
    public MoveVerticle(
            Bus bus, StateStore states, PeerClient client, LocalStorage storage, Consumer<String> onProblems) {
        this.bus = bus;
        this.states = states;
        this.steps = new LocalSteps(bus, states, client, storage, workers);
        this.calls = new StepCalls(client, steps);
        this.queue = new MoveQueue(bus, states, calls);
        this.residences = new ResidenceCheck(bus, states, client);
        this.stateFile = new StateFile(storage.data());
        this.onProblems = onProblems;
    }

    /** The first check ends before the lake takes requests. */
    @Override
    public Future<?> start() {
        bus.answer(ShardsApi.PLAN, request -> describe(() -> queue.describePlan(request)));
        bus.answer(
                ShardsApi.QUEUE_MOVES,
                request -> describe(() -> queue.queue(request)).onSuccess(_ -> context.runOnContext(_ -> runMoves())));
        bus.answer(ShardsApi.LIST_MOVES, _ -> describe(queue::list));
        bus.answer(ShardsApi.ABORT_MOVES, asked -> workers.run(() -> queue.abort(asked.id())));
        bus.answer(ShardsApi.RUN_STEP, asked -> workers.run(() -> calls.respond(asked)));
        bus.answer(ShardsApi.SEND_PART, asked -> workers.run(() -> steps.send(asked)));
        bus.answer(
                ShardsApi.LIST_RESIDENCES, asked -> describe(() -> residences.respond(new JsonObject(asked.json()))));
        return checkResidences()
                .otherwiseEmpty()
                .onSuccess(_ -> vertx.setPeriodic(PeerVerticle.CHECK_MILLIS, _ -> tick()));
    }

    @Override
    public Future<?> stop() {
        workers.stop();
        return Future.succeededFuture();
    }

    private Future<Document> describe(Supplier<JsonObject> work) {
        return workers.call(() -> new Document(work.get().encode()));
    }

    private void tick() {
        ShardList list = states.current().list();
        saveState();
        if (hasUnsettled || list.isSharded()) {
            checkResidences();
        }
        // A coordinator that has removed its last shard may still have a clean-up to finish.
        if (list.isCoordinator() || (list.version() > 0 && !list.isSharded())) {
            runMoves();
        }
    }

    private Future<?> checkResidences() {
        return startUnlessRunning("residences", () -> {
            List<Residence> unsettled = residences.run();
            hasUnsettled = !unsettled.isEmpty();
            onProblems.accept(ResidenceCheck.describeProblems(unsettled));
        });
    }

    private Future<?> saveState() {
        return stateFile.isOutdated(states.current())
                ? startUnlessRunning("state-file", () -> stateFile.save(states.current()))
                : Future.succeededFuture();
    }

    private void runMoves() {
        saveState().onComplete(_ -> context.runOnContext(_ -> startUnlessRunning("moves", queue::runDue)));
        startUnlessRunning("clean-ups", queue::finishCleanUps);
    }

    /** Faults are shown with the move, or by the health of the database, and the next tick tries again. */
    private Future<?> startUnlessRunning(String name, Runnable work) {
        return jobs.compute(
                name,
                (_, last) -> last != null && !last.isComplete()
                        ? last
                        : workers.run(work).onFailure(error -> {
                            if (!(error instanceof FaultException || error instanceof InterruptedException)) {
                                LOG.log(Level.SEVERE, "event=shard-job-failed job=" + name, error);
                            }
                        }));
    }
}
