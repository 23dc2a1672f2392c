package datapunk.lake.bench.shards;

import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Times a day's query on an unsharded lake, at the member's own shard, and through another shard. */
public final class RouteTimes {
    private final Route unsharded;
    private final Route direct;
    private final Route forwarded;
    private final Random order = new Random(1);
    private long points;
    private long bytes;

    /** One way to send a member's queries. */
    public static final class Route {
        private final LakeProcess address;
        private final String token;
        private final List<Double> millis = new ArrayList<>();

        private Route(LakeProcess address, SampleMember member) {
            this.address = address;
            this.token = member.token();
        }

        private Buffer time(String path) throws IOException, InterruptedException {
            long start = System.nanoTime();
            Buffer response = address.get(path, token);
            millis.add((System.nanoTime() - start) / 1e6);
            return response;
        }

        /** The milliseconds that this percentage of the queries did not exceed. */
        public double percentile(int percent) {
            return millis.stream().sorted().toList().get(Math.ceilDiv(millis.size() * percent, 100) - 1);
        }
    }

    /** For a member of an unsharded lake, a member of a shard, and a shard that forwards to that one. */
    public RouteTimes(SampleMember alone, SampleMember sharded, LakeProcess other) {
        this.unsharded = new Route(alone.home(), alone);
        this.direct = new Route(sharded.home(), sharded);
        this.forwarded = new Route(other, sharded);
    }

    /**
     * Sends one day's query on each route per round, in random order, so that other load slows all alike. Fails
     * unless the responses are equal.
     */
    public void measure(int rounds) throws IOException, InterruptedException {
        // The member's shard answers twice per round. So does the unsharded lake, to keep it equally warm.
        var routes = new ArrayList<>(List.of(unsharded, unsharded, direct, forwarded));
        for (int round = 0; round < rounds; round++) {
            String path = SampleMember.queryDay(round % SampleMember.DAYS);
            Collections.shuffle(routes, order);
            List<Buffer> responses = new ArrayList<>();
            for (Route route : routes) {
                responses.add(route.time(path));
            }
            List<JsonObject> results =
                    responses.stream().distinct().map(RouteTimes::parseResult).toList();
            if (!results.stream().allMatch(results.getFirst()::equals)) {
                throw new IOException("The responses to " + path + " differ.");
            }
            points += results.getFirst().getJsonArray("rows").size();
            bytes += responses.getFirst().length();
        }
        if (points == 0) {
            throw new IOException("The queries returned no points.");
        }
    }

    /** Each lake counts its own generations. */
    private static JsonObject parseResult(Buffer response) {
        JsonObject result = response.toJsonObject();
        result.remove("generation");
        return result;
    }

    /** The queries to the unsharded lake. */
    public Route unsharded() {
        return unsharded;
    }

    /** The queries to the member's own shard. */
    public Route direct() {
        return direct;
    }

    /** The queries through the other shard. */
    public Route forwarded() {
        return forwarded;
    }

    /** The mean number of points in a response. */
    public double meanPoints() {
        return (double) points / direct.millis.size();
    }

    /** The mean size of a response. */
    public double meanBytes() {
        return (double) bytes / direct.millis.size();
    }
}
