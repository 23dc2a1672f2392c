package datapunk.lake.bench.live;

import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;

/**
 * A made-up phone in Copenhagen with a point every ten seconds. It stays for hours and moves for an eighth of the time.
 * Each point follows from its number, so it can be sent again and checked. For one thread at a time.
 */
public final class Phone {
    /** Seconds between two points. */
    public static final int INTERVAL = 10;

    /** Points of a day. */
    public static final int DAY = 86_400 / INTERVAL;

    /** Points of one move and the stay that follows it. */
    public static final int LEG = DAY / 6;

    /** Points of one move. */
    public static final int MOVING = LEG / 8;

    private final String id;
    private final String key;
    private final long start;
    private int acknowledged;
    private int sent;
    private int garbageAcknowledged;
    private int garbageSent;

    private Phone(String id, String key, long start) {
        this.id = id;
        this.key = key;
        this.start = start;
    }

    /** Adds phones to a lake; the first is the person's own. @param start of their first point */
    public static List<Phone> add(LakeProcess lake, String app, int count, Instant start)
            throws IOException, InterruptedException {
        return add(lake, lake.key(), app, count, start);
    }

    /** The same in the account of this token. Phones with the same name take the same path in every account. */
    static List<Phone> add(LakeProcess lake, String token, String app, int count, Instant start)
            throws IOException, InterruptedException {
        List<Phone> phones = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            JsonObject added = lake.post(
                    "/api/live/devices", token, JsonObject.of("name", app + " " + i, "app", app, "own", i == 0));
            phones.add(new Phone(
                    added.getJsonObject("device").getString("id"),
                    added.getString("key"),
                    start.getEpochSecond() + i % INTERVAL));
        }
        return phones;
    }

    String id() {
        return id;
    }

    String key() {
        return key;
    }

    /** Number of the points that the lake has acknowledged, which are the first ones. */
    public int acknowledged() {
        return acknowledged;
    }

    void acknowledge(int points) {
        acknowledged += points;
    }

    void acknowledgeGarbage() {
        garbageAcknowledged++;
    }

    /** Whether a balance fits: all that was acknowledged, and no more than was sent. A point is a fix and a charge. */
    boolean explains(long observations, long rejected) {
        return observations >= 2L * acknowledged
                && observations <= 2L * sent
                && rejected >= garbageAcknowledged
                && rejected <= garbageSent;
    }

    /** Seconds since the epoch. */
    long time(int point) {
        return start + (long) INTERVAL * point;
    }

    /** Millionths of a degree. */
    int lon(int point) {
        return 12_500_000 + offset(point, 1, 120_000);
    }

    /** Millionths of a degree. */
    int lat(int point) {
        return 55_640_000 + offset(point, 2, 70_000);
    }

    /** Metres. */
    int accuracy(int point) {
        return 4 + noise(point, 5, 20);
    }

    private int offset(int point, int axis, int range) {
        int from = noise(point / LEG % 5, axis, range);
        int to = noise((point / LEG + 1) % 5, axis, range);
        return from + (to - from) * Math.min(point % LEG, MOVING) / MOVING + noise(point, axis + 2, range / 500);
    }

    private int noise(int point, int what, int range) {
        return new SplittableRandom(((long) id.hashCode() << 32) + 16L * point + what).nextInt(range);
    }

    private static boolean moves(int point) {
        return point % LEG < MOVING;
    }

    private static int battery(int point) {
        return 100 - point % DAY / 100;
    }

    /** A point as OwnTracks sends it; it counts as sent. */
    String ownTracks(int point) {
        sent++;
        return "{\"_type\":\"location\",\"tid\":\"ph\",\"tst\":" + time(point) + ",\"created_at\":" + (time(point) + 1)
                + ",\"lat\":" + lat(point) / 1e6 + ",\"lon\":" + lon(point) / 1e6 + ",\"acc\":"
                + accuracy(point) + ",\"alt\":" + (5 + noise(point, 6, 12)) + ",\"vac\":"
                + (2 + noise(point, 7, 4)) + ",\"batt\":" + battery(point) + ",\"bs\":1,\"m\":2,\"t\":\"t\","
                + (moves(point)
                        ? "\"conn\":\"m\",\"vel\":" + (8 + noise(point, 8, 12)) + ",\"cog\":" + noise(point, 9, 360)
                        : "\"conn\":\"w\",\"SSID\":\"Net " + point / LEG % 5 + "\"")
                + "}";
    }

    /** The next points as Overland sends them; they count as sent. */
    String overland(int points) {
        sent += points;
        var batch = new StringJoiner(",", "{\"locations\":[", "]}");
        for (int point = acknowledged; point < acknowledged + points; point++) {
            batch.add("{\"type\":\"Feature\",\"geometry\":{\"type\":\"Point\",\"coordinates\":[" + lon(point) / 1e6
                    + "," + lat(point) / 1e6 + "]},\"properties\":{\"timestamp\":\""
                    + Instant.ofEpochSecond(time(point)) + "\",\"altitude\":" + (5 + noise(point, 6, 12))
                    + ",\"horizontal_accuracy\":" + accuracy(point)
                    + ",\"vertical_accuracy\":3,\"battery_state\":\"unplugged\",\"battery_level\":"
                    + battery(point) / 100.0 + ",\"device_id\":\"phone\","
                    + (moves(point)
                            ? "\"speed\":4,\"motion\":[\"cycling\"],\"wifi\":\"\"}}"
                            : "\"speed\":-1,\"motion\":[\"stationary\"],\"wifi\":\"Net\"}}"));
        }
        return batch.toString();
    }

    /** A message with one record that cannot be accepted; it counts as sent. */
    String garbage() {
        return switch (garbageSent++ % 4) {
            case 0 -> "{\"_type\":\"location\",\"tst\":" + start + ",\"lat\":955.1,\"lon\":12.5}";
            case 1 -> "{\"_type\":\"location\",\"tst\":0,\"lat\":55.1,\"lon\":12.5}";
            case 2 -> "{\"_type\":\"location\",\"tst\":17";
            default -> "\u0000\u0001ÿ garbage " + garbageSent;
        };
    }
}
