package datapunk.lake.mqtt;

import static datapunk.lake.mqtt.Lake.point;
import static datapunk.lake.mqtt.Packets.hello;
import static datapunk.lake.mqtt.Packets.publish;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.bus.store.live.JournalApi;
import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.edge.Proxies;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.mqtt.Lake.Phone;
import datapunk.lake.mqtt.broker.BrokerConfig;
import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.SelfSigned;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The broker over real sockets and into a real store. Each test has an account of its own. */
@Tag("integrity")
class BrokerIT {
    private static final int PORT = FreePorts.one();
    private static Lake lake;
    private static AutoCloseable broker;

    @TempDir
    static Path folder;

    private Owner owner;
    private Phone nora;

    @BeforeAll
    static void start() throws Exception {
        lake = new Lake(Lake.newDatabase(), folder);
        broker = lake.start(on(PORT), EdgeConfig.DIRECT);
    }

    @AfterAll
    static void stop() throws Exception {
        broker.close();
        lake.close();
    }

    @BeforeEach
    void account() throws Exception {
        owner = lake.account();
        nora = lake.phone(owner, "Nora", true);
    }

    private static MqttConfig on(int port) {
        return on(OptionalInt.of(port), OptionalInt.empty());
    }

    private static MqttConfig on(OptionalInt port, OptionalInt tls) {
        return new MqttConfig(new BrokerConfig("127.0.0.1", port, tls), Optional.empty(), Optional.empty());
    }

    private static String as(Phone phone) {
        return "-p " + PORT + " -u anybody -P " + phone.key();
    }

    /** The topics of all that a device is given when it subscribes to everything. */
    private static List<String> retainedFor(Phone phone) throws Exception {
        try (var client = Mosquitto.subscribe(as(phone) + " -t #")) {
            return topicsSoFar(client, phone);
        }
    }

    private static List<String> topicsSoFar(Mosquitto client, Phone phone) throws Exception {
        Mosquitto.publish(as(phone) + " -t owntracks/the/end -n");
        client.await("|owntracks/the/end|");
        return client.topics().stream()
                .filter(topic -> !topic.endsWith("/end"))
                .sorted()
                .toList();
    }

    @Test
    void everyVersionAndQosIsStoredAndGarbageIsAcknowledgedAndCounted() throws Exception {
        int second = 0;
        for (String version : List.of("31", "311", "5")) {
            for (int qos = 0; qos <= 2; qos++) {
                Mosquitto.publish(
                        as(nora) + " -V " + version + " -q " + qos + " -t owntracks/n/p -m " + point(second++));
            }
        }
        Mosquitto.publish(as(nora) + " -q 1 -t owntracks/n/p -m {garbage");
        Lake.until(() -> lake.fixes(owner) == 9);
        DeviceStatus status = lake.devices(owner).getFirst();
        assertEquals(1, status.counts().rejected());
        assertEquals(10, status.position().orElseThrow().speed(), 0.01);
    }

    @Test
    void aWrongOrMissingKeyIsRefusedInWordsThatClientsKnow() throws Exception {
        for (String who : List.of("-V 311", "-u nora", "-u nora -P wrong", "-V 5 -u nora -P wrong")) {
            try (var client = new Mosquitto("mosquitto_pub -p " + PORT + " -t a -m b " + who)) {
                assertEquals(who.startsWith("-V 5") ? 0x86 : 4, client.end(), who);
            }
        }
    }

    @Test
    void aFloodWaitsInTheSocketWhileNothingIsCommittedAndIsThenAcknowledgedInOrder() throws Exception {
        int messages = 1500;
        try (var client = new Packets(PORT)) {
            client.signIn(hello(nora));
            try (var _ = lake.stall()) {
                Thread.ofVirtual().start(new FutureTask<>(() -> {
                    for (int i = 1; i <= messages; i++) {
                        client.send(publish(i, 1, false, point(i) + " ".repeat(4000)));
                    }
                    return messages;
                }));
                Lake.until(() -> lake.metric("lake_mqtt_waiting_bytes") > 128 * 4000);
                assertTrue(lake.metric("lake_mqtt_waiting_bytes") < 1 << 20);
                assertEquals(0, client.socket.getInputStream().available());
            }
            for (int i = 1; i <= messages; i++) {
                client.expect(MqttMessageType.PUBACK, i);
            }
        }
        assertEquals(messages, lake.fixes(owner));
    }

    @Test
    void whatIsSentWithoutWaitingJustBeforeTheSocketClosesIsKept() throws Exception {
        try (var client = new Packets(PORT)) {
            client.send(hello(nora).build(), publish(0, 0, false, point(0)));
            client.next();
            client.send(IntStream.range(1, 1000)
                    .mapToObj(i -> publish(0, 0, false, point(i)))
                    .toArray(MqttMessage[]::new));
            client.send(MqttMessage.DISCONNECT);
        }
        Lake.until(() -> lake.fixes(owner) == 1000);
    }

    @Test
    void whatIsNotKeptIsNotAcknowledgedAndEndsTheConnection() throws Exception {
        try (var client = new Packets(PORT);
                var _ = lake.stall()) {
            client.signIn(hello(nora));
            client.send(publish(1, 2, false, point(1)), publish(2, 1, false, ""));
            lake.failCommit();
            assertNull(client.next());
        }
        assertEquals(0, lake.fixes(owner));
    }

    @Test
    void aClientIdIsTakenOverWithinItsDeviceOnlyAndQosTwoIsReadOnce() throws Exception {
        try (var first = new Packets(PORT);
                var other = new Packets(PORT);
                var second = new Packets(PORT)) {
            assertFalse(first.signIn(hello(nora)));
            assertFalse(other.signIn(hello(lake.phone(owner, "Emil", true))));
            first.send(publish(7, 2, false, point(1)));
            first.expect(MqttMessageType.PUBREC, 7);
            assertTrue(second.signIn(hello(nora)));
            assertNull(first.next());
            other.ping();
            second.send(publish(7, 2, true, point(1)), publish(7, 2, true, point(2)));
            second.expect(MqttMessageType.PUBREC, 7);
            second.expect(MqttMessageType.PUBREC, 7);
        }
        assertEquals(2, lake.fixes(owner));
        assertEquals(0, lake.devices(owner).getFirst().counts().duplicate());
    }

    @Test
    void onlyFriendsOfOneAccountSeeEachOtherAndEachUnderItsOwnId() throws Exception {
        Phone emil = lake.phone(owner, "Emil", true);
        Phone tracker = lake.phone(owner, "Tracker", false);
        Phone stranger = lake.phone(lake.account(), "Nora", true);
        try (var friend = Mosquitto.subscribe(
                        as(emil) + " -V 5 -q 2 -t owntracks/+/+ -t devices/# -t owntracks/+/+/cmd");
                var foreign = Mosquitto.subscribe(as(stranger) + " -t #");
                var sender = new Packets(PORT)) {
            sender.signIn(hello(tracker));
            sender.send(MqttMessageBuilders.subscribe()
                    .messageId(1)
                    .addSubscription(MqttQoS.AT_MOST_ONCE, "#")
                    .build());
            sender.expect(MqttMessageType.SUBACK, 1);
            Mosquitto.publish(as(tracker) + " -q 1 -r -t owntracks/lake/nora -m " + point(5));
            Mosquitto.publish(as(nora) + " -q 1 -t owntracks/lake/emil/cmd -m {}");
            Mosquitto.publish(as(nora) + " -q 1 -t devices/tracker/door -m open");
            Mosquitto.publish(as(nora) + " -q 1 -t owntracks/lake/tracker -m " + point(1));
            assertEquals(new JsonObject(point(1)).put("tid", "no"), friend.json(">0|owntracks/lake/nora|"));
            assertEquals(
                    List.of("devices/nora/devices/tracker/door", "owntracks/lake/nora"), topicsSoFar(friend, emil));
            assertEquals(List.of(), topicsSoFar(foreign, stranger));
            sender.ping();
        }
    }

    @Test
    void lastPositionsOutlastARestartButNeitherDeletingNorForgetting() throws Exception {
        Phone emil = lake.phone(owner, "Emil", true);
        Mosquitto.publish(as(nora) + " -q 1 -r -t owntracks/n/p -m " + point(1));
        broker.close();
        broker = lake.start(on(PORT), EdgeConfig.DIRECT);
        // A closed port can stay bound for a moment, and the broker then tries again.
        lake.awaitHealth("is listening on 127.0.0.1:" + PORT);
        assertEquals(List.of("owntracks/lake/nora", "owntracks/lake/nora/info"), retainedFor(emil));

        Mosquitto.publish(as(nora) + " -q 1 -r -t owntracks/n/p -m " + point(100));
        assertEquals(List.of("owntracks/n/p"), retainedFor(nora));
        var deletion = new Correction.Delete((Lake.MONDAY + 50) * 1000, (Lake.MONDAY + 150) * 1000);
        lake.ask(StoreApi.CORRECT, new StoreApi.Correct(owner, List.of(deletion)));
        assertEquals(List.of(), retainedFor(nora));

        Mosquitto.publish(as(nora) + " -q 1 -r -t door -m open");
        try (var friend = Mosquitto.subscribe(as(emil) + " -t #")) {
            assertEquals(Lake.MONDAY + 1, friend.json(">1|owntracks/lake/nora|").getLong("tst"));
            friend.await(">1|devices/nora/door|open|");
            for (var journal : lake.ask(
                            JournalApi.LIST, new JournalApi.ListJournals(owner, "nora", Optional.empty(), 9))
                    .journals()) {
                lake.ask(JournalApi.FORGET, new JournalApi.ForgetJournal(owner, "nora", journal.day()));
            }
            assertEquals(List.of(), retainedFor(emil));
            friend.await("|owntracks/lake/nora||");
        }
    }

    @Test
    void aRetainedEventOfADeletedPeriodGoesThoughTheLastPositionStays() throws Exception {
        String event =
                "{\"_type\":\"transition\",\"event\":\"enter\",\"desc\":\"Clinic\",\"lat\":52.5,\"lon\":13.4,\"tst\":"
                        + (Lake.MONDAY + 100) + "}";
        Mosquitto.publish(as(nora) + " -q 1 -r -t owntracks/n/p/event -m " + event);
        Mosquitto.publish(as(nora) + " -q 1 -r -t owntracks/n/p -m " + point(900));
        assertEquals(2, retainedFor(nora).size());
        var deletion = new Correction.Delete((Lake.MONDAY + 50) * 1000, (Lake.MONDAY + 150) * 1000);
        lake.ask(StoreApi.CORRECT, new StoreApi.Correct(owner, List.of(deletion)));
        assertEquals(List.of("owntracks/n/p"), retainedFor(nora));
    }

    @Test
    void theWillIsPublishedWhenKeepAliveRunsOutButNotAfterAGoodbye() throws Exception {
        try (var friend = Mosquitto.subscribe(as(lake.phone(owner, "Emil", true)) + " -t devices/+/will/#");
                var silent = new Packets(PORT)) {
            Mosquitto.publish(as(nora) + " --will-topic will/polite --will-payload gone -q 1 -t a -n");
            silent.signIn(hello(nora)
                    .keepAlive(1)
                    .willFlag(true)
                    .willTopic("will/silent")
                    .willMessage("gone".getBytes(UTF_8)));
            assertNull(silent.next());
            friend.await("|gone|");
            assertEquals(List.of("devices/nora/will/silent"), friend.topics());
        }
    }

    @Test
    void aRevokedKeyLosesItsConnection() throws Exception {
        try (var client = new Packets(PORT)) {
            client.signIn(hello(nora));
            client.ping();
            lake.ask(DeviceApi.SET_KEY, new DeviceApi.SetKey(owner, "nora", Optional.empty()));
            assertNull(client.next());
        }
    }

    @Test
    void strangersWithoutEndAndBrokenPacketsKeepNobodyOut() throws Exception {
        List<Packets> clients = new ArrayList<>();
        for (int i = 0; i < 520; i++) {
            clients.add(new Packets(PORT));
        }
        clients.get(517).socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(UTF_8));
        clients.get(518).send(publish(1, 1, false, point(1)));
        clients.get(519).signIn(hello(nora));
        clients.get(519).socket.getOutputStream().write(HexFormat.of().parseHex("30ffffff7f000161"));
        Mosquitto.publish(as(nora) + " -q 1 -t a -m " + point(2));
        for (int closed : List.of(0, 517, 518, 519)) {
            assertNull(clients.get(closed).next());
        }
        for (Packets client : clients) {
            client.close();
        }
        assertEquals(1, lake.fixes(owner));
        for (String reason : List.of("no-room", "malformed", "too-large")) {
            Lake.until(() -> lake.metric("lake_mqtt_closed_total{reason=\"" + reason + "\"}") > 0);
        }
    }

    @Test
    void whereADeviceWithASecretIsIsToldOverTlsOnly() throws Exception {
        var settings = new MessageSettings(App.OWNTRACKS, Optional.empty(), "secret", Map.of());
        lake.receive(lake.phone(owner, new Device.Profile("Emil", true, false, true, settings)), point(1));
        var signed = SelfSigned.write(folder, "localhost");
        var edge = new EdgeConfig(
                Optional.of(new EdgeConfig.Tls(signed.certificate(), signed.key())),
                Optional.empty(),
                Proxies.NONE,
                EdgeConfig.Limits.USUAL);
        int port = FreePorts.one();
        String tls = as(nora) + " -p " + port + " --cafile " + signed.certificate();
        try (var _ = lake.start(on(OptionalInt.empty(), OptionalInt.of(port)), edge);
                var friend = Mosquitto.subscribe(tls + " -t #");
                var plain = new Packets(port)) {
            friend.await(">1|owntracks/lake/emil|");
            Mosquitto.publish(tls + " -q 1 -t a -m " + point(2));
            plain.send(hello(nora).build());
            assertNotEquals(0x20, plain.socket.getInputStream().read(), "CONNACK");
        }
        assertEquals(2, lake.fixes(owner));
        assertEquals(List.of(), retainedFor(nora));
    }

    @Test
    void aTakenPortIsTriedAgainAndLimitsRefuseGuessersButOnlySlowDownDevices() throws Exception {
        int port = FreePorts.one();
        var edge = new EdgeConfig(
                Optional.empty(), Optional.empty(), Proxies.NONE, EdgeConfig.Limits.parse("2/s", "off", "1/h"));
        var other = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
        try (other;
                var _ = lake.start(on(port), edge)) {
            lake.awaitHealth("cannot listen on 127.0.0.1:" + port);
            other.close();
            lake.awaitHealth("is listening on 127.0.0.1:" + port);
            for (int code : List.of(0x86, 0x9f)) {
                assertEquals(code, new Mosquitto("mosquitto_pub -V 5 -u a -P guess -t a -n -p " + port).end());
            }
            try (var client = new Packets(port)) {
                client.signIn(hello(nora));
                long begun = System.nanoTime();
                for (int i = 1; i <= 3; i++) {
                    client.send(publish(i, 1, false, point(i)));
                    client.expect(MqttMessageType.PUBACK, i);
                }
                assertTrue(System.nanoTime() - begun > 450_000_000);
            }
        }
    }
}
