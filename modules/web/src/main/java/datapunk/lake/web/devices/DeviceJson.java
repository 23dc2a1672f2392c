package datapunk.lake.web.devices;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.shards.Peers;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.bus.store.live.JournalApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.model.live.Position;
import datapunk.lake.model.live.SpeedUnit;
import datapunk.lake.web.api.LedgerJson;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writes devices and their journals as JSON, without the hash of a key and without the secret of an app. */
final class DeviceJson {
    private DeviceJson() {}

    /** @param now UTC milliseconds */
    static JsonObject of(DeviceStatus status, long now) {
        Device device = status.device();
        Device.Profile profile = device.profile();
        MessageSettings settings = profile.settings();
        OptionalLong usual = status.usualSilence();
        return new JsonObject()
                .put("id", device.id())
                .put("name", profile.name())
                .put("app", settings.app().code())
                .put("feed", device.feed().name())
                .put("gateway", device.gateway().orElse(null))
                .put("own", profile.own())
                .put("forwards", profile.forwards())
                .put("friends", profile.friends())
                .put("speedUnit", settings.speedUnit().map(SpeedUnit::code).orElse(null))
                .put("encrypted", !settings.secret().isEmpty())
                .put("mapping", new JsonObject(new TreeMap<>(settings.mapping())))
                .put("created", time(status.created()))
                .put(
                        "keyState",
                        status.key()
                                .map(key -> key.expires().orElse(Long.MAX_VALUE) > now ? "valid" : "expired")
                                .orElse("none"))
                .put("expires", time(status.key().map(DeviceApi.Key::expires).orElse(OptionalLong.empty())))
                .put("lastMessage", time(status.lastMessage()))
                .put("usualSilenceSeconds", usual.isPresent() ? Long.valueOf(usual.getAsLong() / 1000) : null)
                .put("silent", status.isSilent(now))
                .put("position", status.position().map(DeviceJson::position).orElse(null))
                .put("battery", status.battery().map(DeviceJson::battery).orElse(null))
                .put("counts", RecordJson.write(status.counts()));
    }

    /** The shard whose address a device has last used, unless that is this one. It has no URL once it is removed. */
    static @Nullable JsonObject describeOtherShard(DeviceStatus status, Peers peers) {
        Device.Entry entry = status.device().entry().orElse(null);
        if (entry == null
                || entry.shard().equals(peers.toStableName())
                || !entry.mqtt() && status.lastMessage().isEmpty()) {
            return null;
        }
        // An administrator never moves, so the empty name may be this lake's own, from before it joined.
        if (entry.shard().isEmpty() && status.device().owner().equals(Owner.ADMINISTRATOR)) {
            return null;
        }
        Optional<Peers.Peer> shard = peers.others().stream()
                .filter(peer -> peers.toStableName(peer).equals(entry.shard()))
                .findAny();
        return new JsonObject()
                .put("name", shard.map(Peers.Peer::name).orElse(entry.shard()))
                .put("url", shard.map(Peers.Peer::url).orElse(null))
                .put("protocol", entry.mqtt() ? "mqtt" : "http");
    }

    static JsonObject of(JournalApi.Journal journal) {
        return new JsonObject()
                .put("day", journal.day().toString())
                .put("first", time(journal.first()))
                .put("last", time(journal.last()))
                .put("messages", journal.messages())
                .put("counts", RecordJson.write(journal.counts()))
                .put("rejects", LedgerJson.reasons(journal.rejects()));
    }

    private static JsonObject position(Position position) {
        return new JsonObject()
                .put("time", time(position.time()))
                .put("lon", position.lon())
                .put("lat", position.lat())
                .put("accuracy", Double.isFinite(position.accuracy()) ? Double.valueOf(position.accuracy()) : null)
                .put("town", position.locality().town())
                .put("timeZone", position.locality().timeZone())
                .put("countryCode", position.locality().countryCode());
    }

    private static JsonObject battery(DeviceStatus.Battery battery) {
        return new JsonObject().put("time", time(battery.time())).put("percent", Math.round(battery.percent()));
    }

    private static @Nullable String time(OptionalLong millis) {
        return millis.isPresent() ? time(millis.getAsLong()) : null;
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }
}
