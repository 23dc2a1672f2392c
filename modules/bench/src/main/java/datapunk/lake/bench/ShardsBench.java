package datapunk.lake.bench;

import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.shards.MoveDrills;
import datapunk.lake.bench.shards.PlacementCheck;
import datapunk.lake.bench.shards.PointAudit;
import datapunk.lake.bench.shards.RouteTimes;
import datapunk.lake.bench.shards.SampleMember;
import datapunk.lake.bench.shards.ShardSet;
import datapunk.lake.servers.PrivatePostgres;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.function.IntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs three shards beside an unsharded lake, and adds a fourth shard. Then it moves accounts between new shards. */
@Command(
        name = "shards",
        description = "Measure hash placement, forwarding and moves between shards, and verify every point.",
        mixinStandardHelpOptions = true)
final class ShardsBench extends ServerBench {
    private static final List<String> NAMES = List.of("a", "b", "c");

    @Option(
            names = "--accounts",
            defaultValue = "300",
            description = "Members to create on three shards, and again on four (${DEFAULT-VALUE}).")
    private int accounts;

    @Option(
            names = "--rounds",
            defaultValue = "3000",
            description = "Queries per route to warm up, and then to measure (${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--senders",
            defaultValue = "30",
            description = "Members who send while they are rebalanced (${DEFAULT-VALUE}).")
    private int senders;

    @Option(
            names = "--points",
            defaultValue = "3000000",
            description = "Approximate points of the account whose write pause is measured (${DEFAULT-VALUE}).")
    private int points;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--accounts", accounts, 1, 10_000);
        check("--rounds", rounds, 1, 1_000_000);
        check("--senders", senders, 8, 300);
        check("--points", points, 1, 3_300_000);
        try (var shards = new ShardSet(folder.resolve("shards"), this::startWithoutEmbedding)) {
            say("Starting three shards and an unsharded lake.");
            for (String name : NAMES) {
                shards.add(name);
            }
            try (var unsharded = startWithoutEmbedding(folder.resolve("unsharded"), postgres)) {
                measureRouting(shards, unsharded, folder);
            }
            measurePlacement(shards);
        }
        try (var shards = new ShardSet(folder.resolve("moves"), this::startWithoutEmbedding)) {
            measureMoves(shards, folder);
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    private void measureMoves(ShardSet shards, Path folder) throws IOException, InterruptedException, SQLException {
        say("Rebalancing " + senders + " sending members from two shards to three.");
        shards.add(NAMES.get(0));
        shards.add(NAMES.get(1));
        var drills = new MoveDrills(shards, senders);
        shards.add(NAMES.get(2));
        MoveDrills.Rebalancing rebalancing = drills.rebalance();
        say("Importing points for a member, and moving it.");
        MoveDrills.WritePause pause = drills.measurePause(points, folder);
        putCount("moves", rebalancing.moves());
        putCount(
                "acknowledged",
                rebalancing.audit().acknowledged() + pause.audit().acknowledged());
        putCount("refused", rebalancing.audit().refused() + pause.audit().refused());
        putCount("lost", rebalancing.audit().lost() + pause.audit().lost());
        putCount("duplicated", rebalancing.audit().duplicated() + pause.audit().duplicated());
        putCount("move_points", pause.points());
        putCount("copy_bytes", pause.copyBytes());
        put("copy_seconds", pause.copySeconds());
        put("move_pause_seconds", pause.seconds());
        put("move_ratio_to_copy", pause.seconds() / pause.copySeconds());
        say("Draining a shard without the fence, to show that losses are found.");
        PointAudit control = drills.drainWithoutFence();
        long lost = control.lost() - rebalancing.audit().lost();
        putCount("lost_without_fence", lost);
        putCount("duplicated_before_cleanup", control.duplicated());
        if (lost == 0) {
            throw new IOException("No loss was found without the fence, so the check proves nothing.");
        }
    }

    private void putCount(String name, long count) {
        put(name, (double) count);
        result.put(name, count);
    }

    /** Neither the member's shard nor the forwarding one is the coordinator. */
    private void measureRouting(ShardSet shards, LakeProcess unsharded, Path folder)
            throws IOException, InterruptedException {
        say("Importing the same points for a member of each.");
        SampleMember alone = SampleMember.fill(unsharded, addMember(unsharded, 0), folder);
        JsonObject added = addMember(shards.coordinator(), 0);
        for (int i = 1; !added.getJsonObject("account").getString("shard").equals(NAMES.get(1)); i++) {
            added = addMember(shards.coordinator(), i);
        }
        SampleMember sharded = SampleMember.fill(shards.lake(NAMES.get(1)), added, folder);
        LakeProcess other = shards.lake(NAMES.get(2));
        say("Timing queries.");
        new RouteTimes(alone, sharded, other).measure(rounds);
        var times = new RouteTimes(alone, sharded, other);
        times.measure(rounds);
        for (int percent : List.of(50, 95)) {
            put("day_p" + percent + "_ms_unsharded", times.unsharded().percentile(percent));
            put("day_p" + percent + "_ms", times.direct().percentile(percent));
            put("day_p" + percent + "_ms_forwarded", times.forwarded().percentile(percent));
        }
        put(
                "routing_overhead",
                times.direct().percentile(50) / times.unsharded().percentile(50));
        put(
                "forward_overhead_ms",
                times.forwarded().percentile(50) - times.direct().percentile(50));
        put("day_points", times.meanPoints());
        put("day_bytes", times.meanBytes());
        put("load_average", ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    private static JsonObject addMember(LakeProcess lake, int number) throws IOException, InterruptedException {
        return lake.post("/api/accounts", JsonObject.of("name", "reader" + number));
    }

    private void measurePlacement(ShardSet shards) throws IOException, InterruptedException {
        say("Creating " + accounts + " members on three shards, and as many on four.");
        int count = NAMES.size();
        IntFunction<String> onThree = PlacementCheck.verify(shards, accounts);
        shards.add("d");
        IntFunction<String> onFour = PlacementCheck.verify(shards, accounts);
        put("imbalance", PlacementCheck.computeImbalance(onThree, count));
        put("imbalance_modulo", PlacementCheck.computeImbalance(number -> number % count, count));
        put("moved_share", PlacementCheck.computeMovedShare(onThree, onFour));
        put(
                "moved_share_modulo",
                PlacementCheck.computeMovedShare(number -> number % count, number -> number % (count + 1)));
        result.put("verified_placements", 2 * accounts);
    }
}
