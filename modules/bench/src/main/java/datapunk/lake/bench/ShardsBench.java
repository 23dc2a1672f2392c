package datapunk.lake.bench;

import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.shards.PlacementCheck;
import datapunk.lake.bench.shards.RouteTimes;
import datapunk.lake.bench.shards.SampleMember;
import datapunk.lake.bench.shards.ShardSet;
import datapunk.lake.servers.PrivatePostgres;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs three shards beside an unsharded lake, and then adds a fourth shard. */
@Command(
        name = "shards",
        description = "Measure hash placement and forwarding on three shards, against an unsharded lake.",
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

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--accounts", accounts, 1, 10_000);
        check("--rounds", rounds, 1, 1_000_000);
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
