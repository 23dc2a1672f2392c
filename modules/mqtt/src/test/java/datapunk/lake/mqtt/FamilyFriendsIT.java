package datapunk.lake.mqtt;

import static datapunk.lake.mqtt.Lake.point;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.family.FamilyApi;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.formats.live.SecretBox;
import datapunk.lake.ingest.live.LiveVerticle;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.mqtt.Lake.Phone;
import datapunk.lake.mqtt.broker.BrokerConfig;
import datapunk.lake.mqtt.flow.Roster;
import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.TestDatabase;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttVersion;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The family as friends in OwnTracks, in replies and on the broker. Anna and Ben share, and both have a "phone". */
@Tag("integrity")
class FamilyFriendsIT {
    private static final int PORT = FreePorts.one();
    private static TestDatabase database;
    private static Lake lake;
    private static AutoCloseable broker;

    @TempDir
    static Path folder;

    private Owner anna;
    private Owner ben;
    private Phone annasPhone;
    private Phone bensPhone;
    private String bensTopic;

    @BeforeAll
    static void start() throws Exception {
        database = Lake.newDatabase();
        lake = new Lake(database, folder);
        lake.account();
        var listener = new BrokerConfig("127.0.0.1", OptionalInt.of(PORT), OptionalInt.empty());
        broker = lake.start(new MqttConfig(listener, Optional.empty(), Optional.empty()), EdgeConfig.DIRECT);
    }

    @AfterAll
    static void stop() throws Exception {
        broker.close();
        lake.close();
    }

    @BeforeEach
    void join() throws Exception {
        anna = lake.account();
        ben = lake.ask(AccountApi.ADD, new AccountApi.AddMember("Ben " + anna.shard()))
                .owner();
        annasPhone = lake.phone(anna, "Phone", true);
        bensPhone = lake.phone(ben, "Phone", false);
        bensTopic = "owntracks/lake-family/" + ben.shard();
        lake.receive(bensPhone, point(1));
        setSharing(lake, anna, true);
        setSharing(lake, ben, true);
    }

    @AfterEach
    void leave() throws Exception {
        lake.number("with gone as (delete from family_member returning 1) select count(*) from gone");
    }

    private static void setSharing(Lake process, Owner owner, boolean sharing) throws Exception {
        process.ask(FamilyApi.SET_SHARING, new FamilyApi.SetSharing(owner, sharing, Optional.empty()));
    }

    private static String as(Phone phone) {
        return "-p " + PORT + " -u anybody -P " + phone.key();
    }

    private Phone addPhone(String name, boolean own, String secret) throws Exception {
        var settings = new MessageSettings(App.OWNTRACKS, Optional.empty(), secret, Map.of());
        return lake.phone(anna, new Device.Profile(name, own, false, true, settings));
    }

    /** The topics of the family that a device has received by the time its own message comes back. */
    private static List<String> listFamilyTopics(Mosquitto client, Phone phone) throws Exception {
        Mosquitto.publish(as(phone) + " -t owntracks/the/end -n");
        client.await("|owntracks/the/end|");
        return client.topics().stream()
                .filter(topic -> topic.contains("family"))
                .toList();
    }

    private static List<String> listRetained(Phone phone) throws Exception {
        try (var client = Mosquitto.subscribe(as(phone) + " -t #")) {
            return listFamilyTopics(client, phone);
        }
    }

    @Test
    void ownDevicesGetTheOtherMembersAlikeOverBothProtocols() throws Exception {
        String trackerId = "B" + ben.shard();
        JsonObject card = JsonObject.of("_type", "card", "tid", trackerId, "name", "Ben " + anna.shard());
        JsonObject location = new JsonObject(point(1)).put("tid", trackerId).put("topic", bensTopic);
        location.remove("vel");
        assertEquals(
                JsonArray.of(card.copy().put("topic", bensTopic), location),
                new JsonArray(lake.receive(annasPhone, point(2))));
        try (var app = Mosquitto.subscribe(as(annasPhone) + " -t owntracks/+/+ -t owntracks/+/+/info")) {
            assertEquals(location, app.json(">1|" + bensTopic + "|"));
            assertEquals(card, app.json(">1|" + bensTopic + "/info|"));
            assertEquals(List.of(bensTopic + "/info", bensTopic), listFamilyTopics(app, annasPhone));
            lake.receive(bensPhone, point(5));
            app.await(">0|" + bensTopic + "|", "\"tst\":" + (Lake.MONDAY + 5));
        }
        Phone lent = addPhone("Lent", false, "");
        assertEquals(List.of(), listRetained(lent));
        assertFalse(lake.receive(lent, point(3)).contains("family"));
        assertEquals("[]", lake.receive(bensPhone, point(6)));
    }

    @Test
    void aDeviceWithASecretGetsNoMemberInPlainText() throws Exception {
        Phone careful = addPhone("Careful", true, "blue heron");
        var box = new SecretBox("blue heron");
        String sealed = JsonObject.of("_type", "encrypted", "data", box.seal(point(2).getBytes(UTF_8)))
                .encode();
        String reply = new JsonObject(lake.receive(careful, sealed)).getString("data");
        var friends = new JsonArray(Buffer.buffer(box.open(reply).orElseThrow()));
        assertEquals(bensTopic, friends.getJsonObject(1).getString("topic"));
        assertEquals("[]", lake.receive(careful, point(3)));
        assertEquals(List.of(), listRetained(careful));
    }

    @Test
    void aDeviceCannotPublishForAMemberAndAnEchoIsNotStored() throws Exception {
        try (var app = Mosquitto.subscribe(as(annasPhone) + " -t #")) {
            String echo = app.json("|" + bensTopic + "|").encode();
            Mosquitto.publish(as(annasPhone) + " -q 1 -r -t " + bensTopic + " -m " + point(7));
            Mosquitto.publish(as(annasPhone) + " -q 1 -r -t " + bensTopic + "/info -n");
            Mosquitto.publish(as(annasPhone) + " -q 1 -t owntracks/anna/phone -m " + echo);
            lake.receive(annasPhone, lake.receive(annasPhone, "{\"_type\":\"lwt\",\"tst\":" + Lake.MONDAY + "}"));
            assertEquals(List.of(bensTopic + "/info", bensTopic), listFamilyTopics(app, annasPhone));
        }
        assertEquals(List.of(bensTopic + "/info", bensTopic), listRetained(annasPhone));
        assertEquals(0, lake.fixes(anna));
        assertEquals(0, lake.devices(anna).getFirst().counts().rejected());
    }

    @Test
    void optingOutClearsTheMemberAlsoInASessionThatWasOffline() throws Exception {
        String session = as(annasPhone) + " -c -i app -q 1 -t owntracks/#";
        try (var app = Mosquitto.subscribe(session)) {
            app.await("|" + bensTopic + "|");
            setSharing(lake, anna, false);
            app.await("|" + bensTopic + "||");
            app.await("|" + bensTopic + "/info||");
            assertEquals("[]", lake.receive(annasPhone, point(2)));
        }
        setSharing(lake, anna, true);
        lake.receive(bensPhone, point(3));
        setSharing(lake, ben, false);
        try (var app = Mosquitto.subscribe(session)) {
            assertEquals(List.of(bensTopic + "/info", bensTopic), listFamilyTopics(app, annasPhone));
            app.await("|" + bensTopic + "||");
            app.await("|" + bensTopic + "/info||");
        }
    }

    @Test
    void aSlowAppGetsNoPositionsThatWaitedForItWhenTheMemberIsDisabled() throws Exception {
        var oneAtATime = new MqttProperties();
        oneAtATime.add(new MqttProperties.IntegerProperty(MqttProperties.RECEIVE_MAXIMUM, 1));
        try (var slow = new Packets(PORT);
                var fast = Mosquitto.subscribe(as(annasPhone) + " -t #")) {
            slow.signIn(Packets.hello(annasPhone)
                    .protocolVersion(MqttVersion.MQTT_5)
                    .properties(oneAtATime));
            slow.send(MqttMessageBuilders.subscribe()
                    .messageId(1)
                    .addSubscription(MqttQoS.AT_LEAST_ONCE, bensTopic)
                    .build());
            slow.expect(MqttMessageType.SUBACK, 1);
            int first = ((MqttPublishMessage) slow.next()).variableHeader().packetId();
            lake.receive(bensPhone, point(2));
            fast.await("\"tst\":" + (Lake.MONDAY + 2));
            lake.ask(AccountApi.SET_DISABLED, new AccountApi.SetDisabled(ben, true));
            fast.await("|" + bensTopic + "||");
            slow.send(MqttMessageBuilders.pubAck().packetId(first).build());
            assertEquals("", ((MqttPublishMessage) slow.next()).payload().toString(UTF_8));
        }
    }

    @Test
    @Tag("slow")
    void optingOutOrDeletingThroughAnotherProcessTakesEffectAtTheNextPoll() throws Exception {
        assertTrue(
                Math.max(Roster.POLL_MILLIS, LiveVerticle.FRIENDS_MILLIS) <= 4_000,
                "a poll and its query fit into five seconds");
        assertRemovedAtNextPoll(() -> setSharing(lake, ben, false));
        setSharing(lake, ben, true);
        assertRemovedAtNextPoll(() -> lake.ask(AccountApi.DELETE, new AccountApi.DeleteMember(ben)));
    }

    private interface Change {
        void run() throws Exception;
    }

    /** Anna is the only user of another process, so all its reads of a family are hers. */
    private void assertRemovedAtNextPoll(Change change) throws Exception {
        int port = FreePorts.one();
        var listener = new BrokerConfig("127.0.0.1", OptionalInt.of(port), OptionalInt.empty());
        try (var other = new Lake(database, folder);
                var _ = other.start(new MqttConfig(listener, Optional.empty(), Optional.empty()), EdgeConfig.DIRECT);
                var app = Mosquitto.subscribe(as(annasPhone) + " -t # -p " + port)) {
            app.await("|" + bensTopic + "|");
            assertTrue(other.receive(annasPhone, point(2)).contains(bensTopic));
            change.run();
            AtomicInteger reads = other.countCalls(FamilyApi.READ);
            app.await("|" + bensTopic + "||");
            // One read may have begun before the change, and one may follow before the app has the message.
            assertTrue(reads.get() <= 3, reads + " reads");
            Lake.until(() -> other.receive(annasPhone, point(2)).equals("[]"));
        }
    }
}
