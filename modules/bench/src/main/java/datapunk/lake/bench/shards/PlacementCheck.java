package datapunk.lake.bench.shards;

import datapunk.lake.shards.placement.HashPlacement;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Computes how the hash strategy places many accounts, and checks that a running coordinator does the same. */
public final class PlacementCheck {
    private static final int PLACEMENTS = 10_000;
    private static final int FIRST_MEMBER = 2;

    private PlacementCheck() {}

    /**
     * Adds members through the coordinator. Fails unless it has the buckets of the computed placement, each member
     * goes to the computed shard, and each shard then reports that many more members.
     *
     * @return the shard of each account number
     */
    public static IntFunction<String> verify(ShardSet shards, int members) throws IOException, InterruptedException {
        HashPlacement placement = HashPlacement.of(shards.names());
        IntFunction<String> place = number -> placement.place(number, Optional.empty());
        JsonObject before = readStatus(shards);
        requireEqual(
                "buckets",
                placement.countBuckets(),
                before.getJsonObject("strategy").getJsonObject("buckets").getMap());
        Map<String, Integer> expected = countMembers(before);
        for (int i = 0; i < members; i++) {
            JsonObject account = shards.coordinator()
                    .post(
                            "/api/accounts",
                            JsonObject.of("name", "member-" + shards.names().size() + "-" + i))
                    .getJsonObject("account");
            int number = account.getInteger("id");
            requireEqual("shard of account " + number, place.apply(number), account.getString("shard"));
            expected.merge(place.apply(number), 1, Integer::sum);
        }
        requireEqual("members", expected, countMembers(readStatus(shards)));
        return place;
    }

    private static JsonObject readStatus(ShardSet shards) throws IOException, InterruptedException {
        return shards.coordinator().json("/api/shards", shards.coordinator().key());
    }

    private static Map<String, Integer> countMembers(JsonObject status) {
        Map<String, Integer> counts = new HashMap<>();
        status.getJsonArray("shards").stream()
                .map(JsonObject.class::cast)
                .forEach(shard -> counts.put(shard.getString("name"), shard.getInteger("accounts")));
        return counts;
    }

    private static void requireEqual(String what, Object expected, Object actual) throws IOException {
        if (!expected.equals(actual)) {
            throw new IOException("The coordinator reports " + actual + " as the " + what + ", not " + expected + ".");
        }
    }

    /** The accounts of the largest shard, divided by the mean of this many shards. */
    public static double computeImbalance(IntFunction<?> place, int shards) {
        Map<Object, Long> counts =
                listNumbers().boxed().collect(Collectors.groupingBy(place::apply, Collectors.counting()));
        return (double) Collections.max(counts.values()) * shards / PLACEMENTS;
    }

    /** The share of the accounts that two placements put on different shards. */
    public static double computeMovedShare(IntFunction<?> before, IntFunction<?> after) {
        long moved = listNumbers()
                .filter(number -> !before.apply(number).equals(after.apply(number)))
                .count();
        return (double) moved / PLACEMENTS;
    }

    private static IntStream listNumbers() {
        return IntStream.range(FIRST_MEMBER, FIRST_MEMBER + PLACEMENTS);
    }
}
