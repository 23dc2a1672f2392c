package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.testkit.Await;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.mqtt.MqttClient;
import io.vertx.mqtt.MqttClientOptions;
import io.vertx.mqtt.MqttClientWillOptions;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/** Devices of different accounts use the same client ID, user name and topics, and never meet. */
final class MqttCheck implements AutoCloseable {
    private static final String TOPIC = "owntracks/user/phone";
    private static final String CARD = "{'_type':'card','name':'Card of {word}'}";
    private static final List<String> FILTERS =
            List.of("#", "+/+/+", "owntracks/#", "owntracks/lake/{tracker}", "lake/#", "devices/+/#", "$SYS/#");

    private final Household household;
    private final Vertx vertx = Vertx.vertx();

    MqttCheck(Household household) {
        this.household = household;
    }

    void run() {
        Account anna = household.anna;
        Connection tablet = new Connection(anna, "tabletKey");
        tablet.subscribe(FILTERS);
        tablet.await("The tracker of {word}", 1);
        Connection phone = new Connection(anna, "phoneKey");
        phone.subscribe(FILTERS);
        phone.publish(TOPIC + "/info", CARD);
        tablet.await("Card of {word}", 1);

        List<Connection> others = household.othersThan(anna).stream()
                .map(other -> new Connection(other, "phoneKey"))
                .toList();
        for (Connection other : others) {
            assertFalse(other.resumed, "The session of another account was resumed.");
            other.subscribe(FILTERS);
        }
        // The first phone is still connected. Its own second connection replaces it, which publishes its will.
        phone.publish(TOPIC, Belongings.LOCATION);
        phone.publish("notes", "Note of {word}");
        tablet.await("Note of {word}", 1);
        Connection _ = new Connection(anna, "phoneKey");
        tablet.await("Will of {word}", 1);

        var writes = new WriteCheck(household, anna);
        for (Connection other : others) {
            for (String topic : List.of(TOPIC, anna.fill("owntracks/lake/{tracker}"))) {
                other.publish(topic, Belongings.LOCATION);
                other.publish(topic + "/info", "");
            }
            other.publish("notes", "Note of {word}");
            other.await("Note of {word}", 1);
            other.assertNoSecrets();
            // A query compacts the live data of its account.
            other.account.own("GET /api/summary");
        }
        writes.assertUnchanged("Publishing by others");

        // The retained card is still there. It follows whatever the others may have caused.
        long cards = tablet.count("Card of {word}");
        tablet.subscribe(List.of("owntracks/lake/phone/info"));
        tablet.await("Card of {word}", cards + 1);
        tablet.assertNoSecrets();
    }

    /** The broker must end the connection instead, so that the device sends the point again. */
    void assertNotAcknowledged(Account sender) {
        var phone = new Connection(sender, "phoneKey");
        phone.client.publish(
                TOPIC, Buffer.buffer(sender.fill(Belongings.LOCATION)), MqttQoS.AT_LEAST_ONCE, false, false);
        Await.until(
                "the broker has ended the connection",
                () -> !phone.client.isConnected() || !phone.acknowledged.isEmpty());
        assertEquals(Set.of(), phone.acknowledged);
    }

    private static <T> T result(Future<T> future) {
        Await.until("the broker has answered", future::isComplete);
        return future.await();
    }

    /** The connection of a device, with a lasting session and a retained last will. */
    private final class Connection {
        private final Account account;
        private final MqttClient client;
        private final boolean resumed;
        private final Queue<String> received = new ConcurrentLinkedQueue<>();
        private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();

        Connection(Account account, String key) {
            this.account = account;
            var options = new MqttClientOptions()
                    .setClientId("phone")
                    .setUsername("user")
                    .setPassword(account.get(key))
                    .setCleanSession(false)
                    .setWillOptions(new MqttClientWillOptions()
                            .setRetain(true)
                            .setTopic("will")
                            .setMessageBytes(Buffer.buffer(account.fill("Will of {word}"))));
            client = MqttClient.create(vertx, options)
                    .publishHandler(message -> received.add(message.topicName() + " " + message.payload()))
                    .publishCompletionHandler(acknowledged::add)
                    .subscribeCompletionHandler(answer -> acknowledged.add(answer.messageId()));
            resumed = result(client.connect(household.mqttPort, "127.0.0.1")).isSessionPresent();
        }

        void subscribe(List<String> filters) {
            awaitAcknowledgement(
                    client.subscribe(filters.stream().collect(Collectors.toMap(household.anna::fill, _ -> 1))));
        }

        void publish(String topic, String payload) {
            awaitAcknowledgement(
                    client.publish(topic, Buffer.buffer(account.fill(payload)), MqttQoS.AT_LEAST_ONCE, false, true));
        }

        private void awaitAcknowledgement(Future<Integer> sent) {
            int packet = result(sent);
            Await.until("the broker has acknowledged a packet of " + account, () -> acknowledged.contains(packet));
        }

        long count(String marker) {
            return received.stream()
                    .filter(message -> message.contains(account.fill(marker)))
                    .count();
        }

        void await(String marker, long times) {
            Await.until(account + " has received " + marker, () -> count(marker) >= times);
        }

        void assertNoSecrets() {
            household.assertNoSecrets(account, received.toString(), "MQTT delivered " + received);
        }
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
