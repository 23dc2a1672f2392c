package datapunk.lake.bench.shards;

import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Moves accounts between shards while their phones send. */
public final class MoveDrills {
    private static final Duration USUAL_PAUSE = Duration.ofMillis(100);

    /** Short, because it is part of the measured write pause. */
    private static final Duration PROBING_PAUSE = Duration.ofMillis(20);

    private static final Duration MOVE_LIMIT = Duration.ofMinutes(10);
    private static final int POLL_MILLIS = 500;
    private static final int WARM_UP_MILLIS = 3_000;
    private static final int COPIES = 3;
    private static final LocalDate FIRST_DAY = LocalDate.of(2015, 1, 1);
    private static final int POINTS_PER_DAY = 840;
    private static final Set<String> PURGED = Set.of("done");
    private static final Set<String> SWITCHED = Set.of("cleanup", "done");
    private static final String NO_FENCE =
            "create or replace function fence_blocks(shard int) returns boolean language sql as 'select false'";

    private final ShardSet shards;
    private final List<PointSender> senders = new ArrayList<>();

    /** The outcome of a rebalancing: how many accounts moved, and what became of the points. */
    public record Rebalancing(int moves, PointAudit audit) {}

    /** The longest time between two acknowledgements during a move, and the bare COPY of the account's rows. */
    public record WritePause(long points, double seconds, double copySeconds, long copyBytes, PointAudit audit) {}

    /** Adds this many members with a phone each. */
    public MoveDrills(ShardSet shards, int members) throws IOException, InterruptedException {
        this.shards = shards;
        for (int i = 0; i < members; i++) {
            JsonObject added = addMember("sender" + i);
            senders.add(new PointSender(numberOf(added), homeOf(added), SampleMember.signIn(homeOf(added), added)));
        }
    }

    private JsonObject addMember(String name) throws IOException, InterruptedException {
        return shards.coordinator().post("/api/accounts", JsonObject.of("name", name));
    }

    private static int numberOf(JsonObject added) {
        return added.getJsonObject("account").getInteger("id");
    }

    private LakeProcess homeOf(JsonObject added) {
        return shards.lake(added.getJsonObject("account").getString("shard"));
    }

    /** Rebalances while all members send, until the old copies are deleted. */
    public Rebalancing rebalance() throws IOException, InterruptedException, SQLException {
        int moves = moveWhileSending(senders, USUAL_PAUSE, JsonObject.of("rebalance", true), PURGED);
        return new Rebalancing(moves, PointAudit.of(shards, senders));
    }

    /**
     * Shows that the audit can fail. Disables the fence in all databases for good, drains the last shard, and audits
     * before the old copies are deleted.
     */
    public PointAudit drainWithoutFence() throws IOException, InterruptedException, SQLException {

        for (String shard : shards.names()) {
            try (var connection = shards.connect(shard);
                    var statement = connection.createStatement()) {
                statement.execute(NO_FENCE);
            }
        }
        moveWhileSending(
                senders, PROBING_PAUSE, JsonObject.of("drain", shards.names().getLast()), SWITCHED);
        return PointAudit.of(shards, senders);
    }

    /** Moves a new member with about this many points to one of the first two shards. */
    public WritePause measurePause(int points, Path folder) throws IOException, InterruptedException, SQLException {
        JsonObject added = addMember("large");
        int account = numberOf(added);
        String source = shards.findHome(account);
        String target = shards.names().get(source.equals(shards.names().get(1)) ? 0 : 1);
        var member = SampleMember.fill(homeOf(added), added, folder, FIRST_DAY, Math.ceilDiv(points, POINTS_PER_DAY));
        long stored = shards.query(source, "select sum(n) from block where shard_key = " + account)
                .getFirst();
        List<BareCopy> copies = new ArrayList<>();
        try (var from = shards.connect(source);
                var to = shards.connect(target)) {
            for (int i = 0; i < COPIES; i++) {
                copies.add(BareCopy.measure(from, to, account));
            }
        }
        copies.sort(Comparator.comparingDouble(BareCopy::seconds));
        BareCopy median = copies.get(COPIES / 2);
        var sender = List.of(new PointSender(account, member.home(), member.token()));
        moveWhileSending(sender, PROBING_PAUSE, JsonObject.of("account", account, "shard", target), PURGED);
        return new WritePause(
                stored,
                sender.getFirst().longestGapSeconds(),
                median.seconds(),
                median.bytes(),
                PointAudit.of(shards, sender));
    }

    /** Returns the number of moves, when each has reached one of the steps and the senders have stopped. */
    private int moveWhileSending(List<PointSender> sending, Duration pause, JsonObject request, Set<String> steps)
            throws IOException, InterruptedException {
        List<PointSender.Sending> running =
                sending.stream().map(sender -> sender.start(pause)).toList();
        try {
            shards.coordinator().pause(WARM_UP_MILLIS);
            JsonObject queued = shards.coordinator().post("/api/shards/moves", request);
            List<Long> ids =
                    listMoves(queued).stream().map(move -> move.getLong("id")).toList();
            if (ids.isEmpty() || !queued.getJsonArray("skipped").isEmpty()) {
                throw new IOException("The coordinator has queued no moves, or skipped some: " + queued.encode());
            }
            awaitSteps(ids, steps);
            for (PointSender.Sending one : running) {
                one.stop();
            }
            return ids.size();
        } finally {
            running.forEach(one -> one.task().cancel(true));
        }
    }

    private void awaitSteps(List<Long> ids, Set<String> steps) throws IOException, InterruptedException {
        LakeProcess coordinator = shards.coordinator();
        long deadline = System.nanoTime() + MOVE_LIMIT.toNanos();
        List<JsonObject> behind;
        do {
            coordinator.pause(POLL_MILLIS);
            behind = listMoves(coordinator.json("/api/shards/moves", coordinator.key())).stream()
                    .filter(move -> ids.contains(move.getLong("id")) && !steps.contains(move.getString("step")))
                    .toList();
            for (JsonObject move : behind) {
                if (move.getValue("finished") != null || System.nanoTime() - deadline > 0) {
                    throw new IOException("A move did not succeed: " + move.encode());
                }
            }
        } while (!behind.isEmpty());
    }

    private static List<JsonObject> listMoves(JsonObject response) {
        return response.getJsonArray("moves").stream()
                .map(JsonObject.class::cast)
                .toList();
    }
}
