package datapunk.lake.mqtt.broker;

import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.DeletedPeriods;
import datapunk.lake.model.live.Message;
import datapunk.lake.mqtt.topic.FriendTopics;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.Set;

/**
 * A publication among friends.
 *
 * @param type its {@code _type} if it is a message of OwnTracks, else empty
 * @param second the time that such a message states, since the epoch
 */
record Shared(Device sender, Publication publication, String type, long second) {
    /** Friends get positions from the store, the newest only; commands and settings not at all. */
    private static final Set<String> NOT_PASSED_ON = Set.of("location", "cmd", "configuration", "dump");

    static Shared of(Device sender, Publication publication) {
        JsonObject json = parse(publication.message().body());
        return new Shared(
                sender,
                publication,
                json.getValue("_type") instanceof String type ? type : "",
                json.getValue("tst") instanceof Number second ? second.longValue() : 0);
    }

    private static JsonObject parse(byte[] body) {
        try {
            return body.length > 0 && Json.decodeValue(Buffer.buffer(body)) instanceof JsonObject json
                    ? json
                    : JsonObject.of();
        } catch (DecodeException e) {
            return JsonObject.of();
        }
    }

    /** How a subscriber gets it: its own device under the topic that it chose, others under its id or not at all. */
    Optional<Outbox.Letter> letterTo(Subscriber subscriber) {
        Message message = publication.message();
        // OwnTracks takes a friend off its own map by an empty message, which must not remove the sender from theirs.
        boolean hidden = NOT_PASSED_ON.contains(type)
                || publication.isEmpty() && message.topic().startsWith("owntracks/");
        Optional<String> topic = subscriber.isOf(sender)
                ? Optional.of(message.topic())
                : FriendTopics.of(sender, message.topic()).filter(_ -> !hidden);
        return topic.map(name -> new Outbox.Letter(
                name, message.body(), publication.qos() != MqttQoS.AT_MOST_ONCE, publication.retain()));
    }

    boolean isCard() {
        return type.equals("card");
    }

    /** Whether it was sent in a deleted period, or reports a time in one. A card has no position. */
    boolean isIn(DeletedPeriods deleted) {
        return !isCard()
                && (deleted.contain(second * 1000)
                        || deleted.contain(publication.message().received()));
    }

    /** Whether the lake still holds it, as far as the last message and position of its sender tell. */
    boolean isBackedBy(DeviceStatus status) {
        boolean located =
                status.position().filter(last -> last.time() / 1000 >= second).isPresent();
        return isCard()
                || status.lastMessage().orElse(Long.MIN_VALUE)
                                >= publication.message().received()
                        && (located || !type.equals("location"));
    }

    /** Bytes that it takes in memory, roughly. */
    int weight() {
        return 1024 + publication.message().body().length;
    }
}
