package datapunk.lake.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A running program of Mosquitto. */
final class Mosquitto implements AutoCloseable {
    private final Process process;
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Thread reader;

    /** @param command words with one blank between them */
    Mosquitto(String command) throws IOException {
        process =
                new ProcessBuilder(command.split(" ")).redirectErrorStream(true).start();
        reader = Thread.ofPlatform()
                .daemon()
                .start(() -> process.inputReader().lines().forEach(lines::add));
    }

    static Mosquitto broker(Path settings) throws Exception {
        String program = Files.exists(Path.of("/usr/sbin/mosquitto")) ? "/usr/sbin/mosquitto" : "mosquitto";
        var broker = new Mosquitto(program + " -c " + settings);
        broker.await(" running");
        return broker;
    }

    static void publish(String options) throws Exception {
        try (var client = new Mosquitto("mosquitto_pub " + options)) {
            assertEquals(0, client.end(), client.lines::toString);
        }
    }

    /** Returns when it has subscribed. A message is a line: {@code >}, 1 if it is retained, topic and payload. */
    static Mosquitto subscribe(String options) throws Exception {
        var client = new Mosquitto("stdbuf -oL mosquitto_sub -d -F >%r|%t|%p| " + options);
        client.await("Subscribed");
        return client;
    }

    /** The first line that holds all these texts. */
    String await(String... texts) throws Exception {
        Predicate<String> fits = line -> Stream.of(texts).allMatch(line::contains);
        Lake.until(() -> !reader.isAlive() || lines.stream().anyMatch(fits));
        return lines.stream().filter(fits).findFirst().orElseThrow(() -> new AssertionError(lines));
    }

    /** The payload of the first message whose line holds all these texts. */
    JsonObject json(String... texts) throws Exception {
        String payload = await(texts).split("\\|", 3)[2];
        return new JsonObject(payload.substring(0, payload.length() - 1));
    }

    List<String> topics() {
        return lines.stream()
                .filter(line -> line.startsWith(">"))
                .map(line -> line.split("\\|")[1])
                .toList();
    }

    int end() throws Exception {
        assertTrue(reader.join(Duration.ofSeconds(Lake.GUARD_SECONDS)), lines::toString);
        return process.waitFor();
    }

    /** Kills it. */
    @Override
    public void close() throws Exception {
        process.toHandle().destroyForcibly();
        end();
    }
}
