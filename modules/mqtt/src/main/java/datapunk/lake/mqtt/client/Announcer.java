package datapunk.lake.mqtt.client;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.bus.store.live.EventApi;
import datapunk.lake.bus.store.live.EventJson;
import datapunk.lake.model.Owner;
import datapunk.lake.mqtt.flow.GeofenceStates;
import datapunk.lake.mqtt.flow.Roster;
import datapunk.lake.mqtt.topic.OutTopics;
import datapunk.lake.mqtt.topic.Told;
import datapunk.lake.mqtt.topic.TopicFilter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.mqtt.messages.MqttPublishMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Publishes the devices, geofences and events of an account over one connection. What was published before is read back from the
 * broker, so it goes on after a restart or in another process, and removes what has gone in between.
 */
final class Announcer {
    private final Bus bus;
    private final Owner owner;
    private final OutTopics topics;
    private final Uplink uplink;
    private final Progress progress;
    private final GeofenceStates geofences;
    private final Told told = new Told();
    private Future<?> describing = Future.succeededFuture(Done.DONE);
    private boolean reading;
    private boolean behind;

    /** How far the events are published; it outlasts a connection, for brokers that keep nothing over their restart. */
    static final class Progress {
        private OptionalLong cursor = OptionalLong.empty();
        private long events;
        private long gaps;

        List<Metric> metrics() {
            return List.of(
                    Metric.of("lake_mqtt_out_events_total", events), Metric.of("lake_mqtt_out_gaps_total", gaps));
        }
    }

    Announcer(Bus bus, Owner owner, OutTopics topics, Uplink uplink, Progress progress) {
        this.bus = bus;
        this.owner = owner;
        this.topics = topics;
        this.uplink = uplink;
        this.progress = progress;
        this.geofences = new GeofenceStates(bus, owner, topics, Integer.MAX_VALUE);
    }

    /** Opens the connection, and publishes until it ends. */
    void open(Vertx vertx) {
        List<String> own = Stream.concat(
                        Stream.of(topics.cursor()), topics.described().stream().map(TopicFilter::toString))
                .toList();
        // The broker has sent what it retains by the time it has acknowledged the next packet.
        uplink.open(own, this::found)
                .compose(_ -> uplink.publish(topics.status(), "online", true))
                .onSuccess(_ -> {
                    var roster = new Roster(vertx, bus, owner, this::describe, geofences::read);
                    Runnable unsubscribe = bus.subscribe(EventApi.HAPPENED, _ -> readEvents());
                    uplink.ended().onSuccess(_ -> {
                        roster.close();
                        unsubscribe.run();
                    });
                    readEvents();
                });
    }

    private void found(MqttPublishMessage retained) {
        String topic = retained.topicName();
        if (topic.equals(topics.cursor()) && retained.payload().toString().matches("[0-9]{1,18}")) {
            progress.cursor = OptionalLong.of(Long.parseLong(retained.payload().toString()));
        } else if (topics.described().stream().anyMatch(filter -> filter.matches(topic))) {
            told.found(topic, retained.payload().toString());
        }
    }

    private void describe(List<DeviceStatus> devices) {
        if (describing.isComplete()) {
            Map<String, String> wanted = new LinkedHashMap<>();
            devices.forEach(device -> wanted.putAll(topics.describe(device)));
            if (!geofences.isEmpty()) {
                devices.forEach(device -> wanted.putAll(topics.describeCrossings(device)));
                wanted.putAll(geofences.describe(
                        devices.stream().map(status -> status.device().id()).collect(Collectors.toSet())));
            }
            told.changesTo(wanted).forEach((topic, payload) -> describing = uplink.publish(topic, payload, true));
        }
        if (behind) {
            readEvents();
        }
    }

    private void readEvents() {
        behind = reading;
        if (reading) {
            return;
        }
        reading = true;
        bus.ask(EventApi.READ, new EventApi.ReadEvents(owner, progress.cursor))
                .compose(this::publish)
                .onComplete(
                        more -> {
                            reading = false;
                            if (more || behind) {
                                readEvents();
                            }
                        },
                        _ -> {
                            reading = false;
                            behind = true;
                        });
    }

    private Future<Boolean> publish(EventApi.Events page) {
        if (progress.cursor.equals(OptionalLong.of(page.upTo()))) {
            return Future.succeededFuture(false);
        }
        page.events()
                .forEach(event ->
                        uplink.publish(topics.of(event), EventJson.of(event).encode(), false));
        return uplink.publish(topics.cursor(), Long.toString(page.upTo()), true).map(_ -> {
            progress.gaps += progress.cursor.orElse(page.after()) == page.after() ? 0 : 1;
            progress.events += page.events().size();
            progress.cursor = OptionalLong.of(page.upTo());
            return page.more();
        });
    }
}
