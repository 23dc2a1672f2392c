package datapunk.lake.mqtt;

import static datapunk.lake.mqtt.Lake.point;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.geofence.GeofenceApi;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.mqtt.Lake.Phone;
import datapunk.lake.mqtt.broker.BrokerConfig;
import datapunk.lake.mqtt.client.ClientConfig;
import datapunk.lake.mqtt.topic.OutTopics;
import datapunk.lake.testkit.FreePorts;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Geofences and their crossings on Mosquitto and on the built-in broker. */
@Tag("integrity")
class GeofenceTopicsIT {
    private static final Optional<OutTopics> OUT = Optional.of(new OutTopics("lake", Optional.of("ha"), "node"));
    private static Lake lake;
    private static Owner administrator;

    @TempDir
    static Path folder;

    @BeforeAll
    static void start() throws Exception {
        lake = new Lake(Lake.newDatabase(), folder);
        administrator = lake.account();
    }

    @AfterAll
    static void stop() throws Exception {
        lake.close();
    }

    private static String farPoint(int second) {
        return point(second).replace("55.67", "55.7");
    }

    private static Phone addGuest(Owner owner) throws Exception {
        return lake.phone(owner, new Device.Profile("Guest", false, false, true, MessageSettings.of(App.OWNTRACKS)));
    }

    @Test
    void crossingsAndOccupancyArePublishedAndRemovedGeofencesDisappear() throws Exception {
        int port = FreePorts.one();
        Path settings = Files.write(
                folder.resolve("conf"),
                List.of("allow_anonymous true", "set_tcp_nodelay true", "listener " + port + " 127.0.0.1"));
        var config = new MqttConfig(
                MqttConfig.OFF.broker(),
                Optional.of(ClientConfig.parse("mqtt://127.0.0.1:" + port, "node", "lake/#, ha/#", Optional.empty())),
                OUT);
        Phone bike = lake.phone(administrator, "Bike", false);
        lake.receive(bike, farPoint(1));
        lake.addGeofence(administrator, "Home");
        lake.addGeofence(administrator, "Garden");
        try (var _ = Mosquitto.broker(settings);
                var home = Mosquitto.subscribe("-p " + port + " -t #")) {
            try (var _ = lake.start(config, EdgeConfig.DIRECT)) {
                home.await("|lake/cursor|");
                followCrossings(home, port, bike);
                lake.ask(GeofenceApi.REMOVE, new GeofenceApi.RemoveGeofence(administrator, "garden"));
                home.await("|ha/binary_sensor/node/garden/config||");
                home.await("|lake/geofences/garden||");
            }
            home.await("|lake/status|offline|");
            lake.ask(GeofenceApi.REMOVE, new GeofenceApi.RemoveGeofence(administrator, "home"));
            try (var _ = lake.start(config, EdgeConfig.DIRECT)) {
                home.await("|ha/binary_sensor/node/home/config||");
                home.await("|ha/event/node/bike/config||");
                home.await("|lake/geofences/home||");
                // The lake reads in order, so it has passed over its own messages when it has stored this one.
                Mosquitto.publish("-p " + port + " -q 1 -t lake/last/word -m " + point(9));
                Lake.until(() -> lake.fixes(administrator) >= 5);
            }
        }
        assertEquals(
                List.of("Bike", "Guest", "last/word"),
                lake.devices(administrator).stream()
                        .filter(status -> status.counts().read() > 0)
                        .map(status -> status.device().profile().name())
                        .sorted()
                        .toList());
    }

    private static void followCrossings(Mosquitto home, int port, Phone bike) throws Exception {
        JsonObject sensor = home.json("|ha/binary_sensor/node/home/config|");
        assertEquals(List.of("Home", "occupancy"), List.of(sensor.getString("name"), sensor.getString("device_class")));
        String state = "|" + sensor.getString("state_topic") + "|";
        home.await(state, "\"occupied\":false,\"devices\":[]");
        JsonObject entity = home.json("|ha/event/node/bike/config|");
        assertEquals(JsonArray.of("enter", "leave"), entity.getJsonArray("event_types"));
        try (var events = Mosquitto.subscribe("-p " + port + " -t " + entity.getString("state_topic"))) {
            lake.receive(addGuest(administrator), point(2));
            lake.receive(bike, point(2));
            assertEquals("Home", events.json("|lake/events/enter/bike/home|").getString("geofenceName"));
            home.await(state, "\"occupied\":true,\"devices\":[\"bike\",\"guest\"]");
            lake.receive(bike, farPoint(3));
            assertEquals("leave", events.json("|lake/events/leave/bike/home|").getString("type"));
            events.await("|lake/events/leave/bike/garden|");
            assertEquals(4, events.topics().size(), events.topics()::toString);
            home.await(state, "\"occupied\":false,\"devices\":[\"guest\"]");
        }
    }

    @Test
    void theBuiltInBrokerShowsGeofencesToOwnDevicesAndCountsOnlyFriends() throws Exception {
        int port = FreePorts.one();
        var config = new MqttConfig(
                new BrokerConfig("127.0.0.1", OptionalInt.of(port), OptionalInt.empty()), Optional.empty(), OUT);
        Owner owner = lake.account();
        Phone phone = lake.phone(owner, "Phone", true);
        lake.addGeofence(owner, "Home");
        lake.receive(lake.phone(owner, "Hidden", false), point(1));
        String login = "-p " + port + " -t # -u anybody -P ";
        try (var _ = lake.start(config, EdgeConfig.DIRECT);
                var home = Mosquitto.subscribe(login + phone.key());
                var guest = Mosquitto.subscribe(login + addGuest(owner).key())) {
            home.await(">1|ha/binary_sensor/node/home/config|");
            home.await(">1|lake/geofences/home|", "\"occupied\":false,\"devices\":[]");
            lake.receive(phone, point(1));
            home.await("|lake/geofences/home|", "\"occupied\":true,\"devices\":[\"phone\"]");
            lake.ask(GeofenceApi.REMOVE, new GeofenceApi.RemoveGeofence(owner, "home"));
            home.await("|ha/binary_sensor/node/home/config||");
            guest.await("|lake/devices/phone|");
            assertFalse(guest.topics().toString().contains("home"), guest.topics()::toString);
            assertTrue(home.topics().stream().noneMatch(topic -> topic.contains("event")), home.topics()::toString);
        }
    }
}
