package datapunk.lake.bench.live;

import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A member's account whose phones send in timed rounds. Accounts with as many phones get identical points. */
public record SendingAccount(LakeProcess lake, String token, List<Phone> phones) {
    /** Creates the account and its phones, whose first points are at {@code start}. */
    public static SendingAccount create(LakeProcess lake, String name, int phones, Instant start)
            throws IOException, InterruptedException {
        String invitation = lake.post("/api/accounts", JsonObject.of("name", name))
                .getJsonObject("invitation")
                .getString("code");
        String token =
                lake.post("/api/session", JsonObject.of("token", invitation)).getString("secret");
        return new SendingAccount(lake, token, Phone.add(lake, token, "owntracks", phones, start));
    }

    /**
     * Lets each phone send more points over HTTP, as fast as they are acknowledged.
     *
     * @param batch points per request
     * @return the seconds until the last of them is compacted
     */
    public double send(int points, int batch) throws IOException, InterruptedException {
        var plan = new Load.Plan(batch, Duration.ZERO, phones.getFirst().acknowledged() + points, false);
        long begun = System.nanoTime();
        try (var load = new Load(phones, Wire.http(lake.port()), plan)) {
            load.await();
        }
        lake.get("/api/sources", token); // a query first compacts all that was acknowledged
        double seconds = (System.nanoTime() - begun) / 1e9;
        long stored = countStored();
        // A point is a fix and a battery level.
        long expected = 2L * phones.size() * plan.last();
        if (stored != expected) {
            throw new IOException(stored + " records are stored instead of " + expected);
        }
        return seconds;
    }

    private long countStored() throws IOException, InterruptedException {
        return lake.json("/api/live/devices", token).getJsonArray("devices").stream()
                .mapToLong(
                        device -> ((JsonObject) device).getJsonObject("counts").getLong("stored"))
                .sum();
    }
}
