package datapunk.lake.bench.cluster;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A phone that sends numbered points to one host, and repeats each until it is acknowledged. For one thread. */
final class Device {
    /** The day of the first point, since the epoch. Imported points are earlier. */
    static final long FIRST_DAY = 19_800;

    /** Seconds between points. Each device has its own offset, so a time identifies a point. */
    private static final int INTERVAL = 10;

    private final Testbed testbed;
    private final String host;
    private final Attempt.Kind kind;
    private final String key;
    private long point;
    private @Nullable MqttConnection mqtt;

    private Device(Testbed testbed, String host, Attempt.Kind kind, int number)
            throws IOException, InterruptedException {
        this.testbed = testbed;
        this.host = host;
        this.kind = kind;
        var profile = JsonObject.of("name", kind + " " + host, "app", "owntracks", "own", number == 0);
        this.key = testbed.lakes.post(host, "/api/live/devices", profile).getString("key");
        this.point = TimeUnit.DAYS.toSeconds(FIRST_DAY) + number;
    }

    /** Registers an HTTP and an MQTT device for each host. */
    static List<Device> register(Testbed testbed) throws IOException, InterruptedException {
        List<Device> devices = new ArrayList<>();
        for (String host : Network.HOSTS) {
            devices.add(new Device(testbed, host, Attempt.Kind.HTTP, devices.size()));
            devices.add(new Device(testbed, host, Attempt.Kind.MQTT, devices.size()));
        }
        return devices;
    }

    String host() {
        return host;
    }

    /** Sends the next point, or the last one again. */
    Attempt send() throws InterruptedException {
        String message = JsonObject.of(
                        "_type", "location", "tst", point, "lat", 55.67 + (point % 97) / 1e6, "lon", 12.57)
                .encode();
        Attempt attempt = kind == Attempt.Kind.HTTP
                ? Traffic.http(
                        testbed.lakes,
                        host,
                        point,
                        () -> Lakes.request(host, "/in", key).POST(BodyPublishers.ofString(message)))
                : publish(message);
        if (attempt.isAcknowledgedWrite()) {
            point += INTERVAL;
        }
        return attempt;
    }

    private Attempt publish(String message) throws InterruptedException {
        Instant begun = Instant.now();
        MqttConnection connection = mqtt == null ? new MqttConnection(testbed.vertx, host, key) : mqtt;
        Attempt.Outcome outcome = connection.publish(message);
        boolean isAcknowledged = outcome == Attempt.Outcome.OK;
        mqtt = isAcknowledged ? connection : null;
        if (!isAcknowledged) {
            connection.close();
        }
        return new Attempt(host, kind, point, begun, Instant.now(), outcome, isAcknowledged ? "" : "no PUBACK");
    }
}
