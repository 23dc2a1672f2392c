package datapunk.lake.store.share;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.store.share.PrivacyZone;
import datapunk.lake.bus.store.share.ZoneApi;
import datapunk.lake.bus.store.share.ZoneApi.Centre;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Writes;
import datapunk.lake.store.query.QuestionHandler;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.UUID;

/** Answers the calls of {@link ZoneApi}. */
public final class ZoneTable {
    private static final int MAX_ZONES = 100;
    private static final Fault TOO_MANY = Fault.user(
            "too-many-zones",
            "An account can have " + MAX_ZONES + " privacy zones besides its homes. Delete one first.");
    private static final Fault IS_HOME = Fault.user(
            "zone-is-home", "This zone protects a home, so it cannot be moved or deleted. Turn it off instead.");

    private final QuestionHandler snapshots;
    private final Queries writes;

    /** Reads from these snapshots, and writes through these connections. */
    public ZoneTable(QuestionHandler snapshots, Writes writes) {
        this.snapshots = snapshots;
        this.writes = new Queries(writes::run, ZoneTable.class);
    }

    /** Starts to answer. */
    public void answer(Bus bus) {
        bus.answer(
                ZoneApi.LIST,
                asked -> snapshots.read(asked.owner(), ZoneReader::read).map(ZoneApi.Zones::new));
        bus.answer(ZoneApi.CREATE, this::create);
        bus.answer(ZoneApi.UPDATE, asked -> find(asked.owner(), asked.id()).compose(zone -> update(asked, zone)));
        bus.answer(ZoneApi.DELETE, asked -> find(asked.owner(), asked.id()).compose(zone -> delete(asked, zone)));
    }

    private Future<PrivacyZone> create(ZoneApi.CreateZone asked) {
        ZoneApi.ZoneFields fields = asked.fields();
        Centre centre = fields.centre().orElseThrow();
        return writes.list(
                        "zone_create",
                        row -> row.getUUID(0),
                        asked.owner().shard(),
                        fields.name().orElseThrow(),
                        centre.lon(),
                        centre.lat(),
                        fields.radius().orElse(PrivacyZone.MIN_RADIUS),
                        fields.enabled().orElse(true),
                        MAX_ZONES,
                        asked.home())
                .compose(ids -> find(asked.owner(), ids.stream().findAny().orElseThrow(TOO_MANY::exception)));
    }

    private Future<PrivacyZone> update(ZoneApi.UpdateZone asked, PrivacyZone zone) {
        ZoneApi.ZoneFields fields = asked.fields();
        Optional<Centre> moved = fields.centre().filter(centre -> !centre.equals(new Centre(zone.lon(), zone.lat())));
        if (zone.home() && moved.isPresent()) {
            throw IS_HOME.exception();
        }
        JsonObject wanted = JsonObject.of("name", fields.name().orElse(zone.name()))
                .put("radius", fields.radius().orElse(zone.radius()));
        fields.centre().ifPresent(centre -> wanted.put("lon", centre.lon()).put("lat", centre.lat()));
        asked.seen().check(describe(zone), wanted);
        return writes.list(
                        "zone_update",
                        row -> row,
                        asked.owner().shard(),
                        zone.id(),
                        zone.lon(),
                        zone.lat(),
                        zone.radius(),
                        fields.name().orElse(null),
                        moved.map(Centre::lon).orElse(null),
                        moved.map(Centre::lat).orElse(null),
                        fields.radius().orElse(null),
                        fields.enabled().orElse(null),
                        zone.home(),
                        asked.seen().isEmpty() ? null : zone.name())
                .compose(written -> find(asked.owner(), zone.id()).map(stored -> {
                    if (written.isEmpty()) {
                        throw Seen.describeConflict(describe(stored));
                    }
                    return stored;
                }));
    }

    private static JsonObject describe(PrivacyZone zone) {
        return JsonObject.of("name", zone.name(), "lon", zone.lon(), "lat", zone.lat(), "radius", zone.radius());
    }

    private Future<Done> delete(ZoneApi.DeleteZone asked, PrivacyZone zone) {
        if (!zone.removable()) {
            throw IS_HOME.exception();
        }
        return writes.list("zone_delete", row -> row, asked.owner().shard(), zone.id())
                .map(Done.DONE);
    }

    private Future<PrivacyZone> find(Owner owner, UUID id) {
        return snapshots
                .read(owner, ZoneReader::read)
                .map(zones -> zones.stream()
                        .filter(zone -> zone.id().equals(id))
                        .findAny()
                        .orElseThrow(ZoneApi.UNKNOWN::exception));
    }
}
