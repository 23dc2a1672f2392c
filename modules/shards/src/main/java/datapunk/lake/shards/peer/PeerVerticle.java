package datapunk.lake.shards.peer;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.shards.ShardsApi.Document;
import datapunk.lake.bus.store.idle.PollTimer;
import datapunk.lake.shards.peer.ShardChecks.Check;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.state.ShardState;
import datapunk.lake.shards.state.StateStore;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks the other shards every few seconds, reports on them, and answers what requests need to know. */
public final class PeerVerticle extends VerticleBase {
    /** The time between two checks of a shard. */
    public static final long CHECK_MILLIS = 5_000;

    private static final String SHARD = "shard";
    private static final String RESULT = "result";

    private final Bus bus;
    private final StateStore states;
    private final ShardChecks checks;
    private final CredentialLookup lookup;
    private final Map<ShardsApi.Forwarded, Long> forwarded = new HashMap<>();
    private final Map<String, Long> lookups = new TreeMap<>(Map.of("found", 0L, "unknown", 0L, "undecided", 0L));
    private boolean reported;
    private volatile String accountProblems = "";

    /** A verticle for the shards in this store. */
    public PeerVerticle(Bus bus, StateStore states, PeerClient client, ShardChecks checks) {
        this.bus = bus;
        this.states = states;
        this.checks = checks;
        this.lookup = new CredentialLookup(bus, states, client);
    }

    @Override
    public Future<?> start() {
        bus.answer(
                ShardsApi.PEERS,
                asked -> asked.fresh()
                        ? states.refresh().map(_ -> states.peers())
                        : Future.succeededFuture(states.peers()));
        bus.answer(ShardsApi.LOCATE, asked -> lookup.locate(asked).andThen(this::countLookup));
        bus.answer(ShardsApi.FIND_PASSWORD, asked -> lookup.findPassword(asked.name()));
        bus.answer(ShardsApi.ANSWER_LOOKUP, asked -> lookup.answer(asked).map(json -> new Document(json.encode())));
        bus.answer(
                ShardsApi.DESCRIBE,
                _ -> checks.describeSelf()
                        .map(facts -> new Document(facts.toJson().encode())));
        bus.answer(
                ShardsApi.STATUS,
                _ -> checkAndReport(states.refresh().otherwise(_ -> states.current()))
                        .map(json -> new Document(json.encode())));
        bus.answer(ShardsApi.COUNT_FORWARD, request -> {
            forwarded.merge(request, 1L, Long::sum);
            return Future.succeededFuture(Done.DONE);
        });
        PollTimer.start(vertx, bus, CHECK_MILLIS, () -> {
            if (!states.peers().isSharded()) {
                states.refresh();
            }
        });
        vertx.setPeriodic(1, CHECK_MILLIS, _ -> {
            if (reported || states.peers().isSharded()) {
                checkAndReport(states.refreshIfPossible());
            }
        });
        return Future.succeededFuture();
    }

    /** Adds what is wrong with this lake's accounts to its health. Thread-safe. */
    public void setAccountProblems(String problems) {
        accountProblems = problems;
    }

    private void countLookup(AsyncResult<ShardsApi.Location> result) {
        String outcome = result.map(location -> location.shard().isPresent() ? "found" : "unknown")
                .otherwise("undecided")
                .result();
        lookups.merge(outcome, 1L, Long::sum);
    }

    private Future<JsonObject> checkAndReport(Future<ShardState> latest) {
        return latest.compose(state -> checks.checkAll(state.list())
                .compose(results -> report(state.list(), results)
                        .transform(_ -> Future.succeededFuture(ShardStatusJson.of(state, results)))));
    }

    /** A part that stops reporting counts as down, so a lake that has had shards goes on until it restarts. */
    private Future<?> report(ShardList list, List<Check> results) {
        reported |= list.isSharded();
        if (!reported) {
            return Future.succeededFuture();
        }
        List<Check> others =
                results.stream().filter(check -> !list.isSelf(check.shard())).toList();
        String problems = others.stream()
                .flatMap(check -> ShardStatusJson.findProblem(list, check).stream())
                .collect(Collectors.joining(" ", accountProblems + " ", ""))
                .strip();
        String healthy =
                others.isEmpty() ? "This lake has no shards." : "All " + results.size() + " shards are reachable.";
        return bus.ask(
                MonitorApi.REPORT,
                new MonitorApi.Report(
                        ShardChecks.PART,
                        problems.isEmpty() ? Status.UP : Status.DEGRADED,
                        problems.isEmpty() ? healthy : problems,
                        measure(others)));
    }

    private List<Metric> measure(List<Check> others) {
        var metrics = new ArrayList<Metric>();
        for (Check check : others) {
            String name = check.shard().name();
            metrics.add(Metric.of("lake_shard_up", check.facts().isPresent() ? 1 : 0, SHARD, name));
            check.facts().map(ShardFacts::store).ifPresent(facts -> {
                metrics.add(Metric.of("lake_shard_accounts", facts.members(), SHARD, name));
                metrics.add(Metric.of("lake_shard_database_bytes", (double) facts.bytes(), SHARD, name));
            });
            for (boolean answered : List.of(true, false)) {
                double count = forwarded
                        .getOrDefault(new ShardsApi.Forwarded(name, answered), 0L)
                        .doubleValue();
                metrics.add(Metric.of(
                        "lake_shard_forwarded_total",
                        count,
                        SHARD,
                        name,
                        RESULT,
                        answered ? "answered" : "unreachable"));
            }
        }
        lookups.forEach((result, count) ->
                metrics.add(Metric.of("lake_shard_lookups_total", count.doubleValue(), RESULT, result)));
        return metrics;
    }
}
