package datapunk.lake.ingest.job;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.geofence.Geofence;
import datapunk.lake.bus.store.geofence.Geofence.Draft;
import datapunk.lake.bus.store.geofence.GeofenceApi;
import datapunk.lake.bus.store.share.PrivacyZone;
import datapunk.lake.bus.store.share.ZoneApi;
import datapunk.lake.geo.Geodesy;
import datapunk.lake.ingest.job.ExportedAreas.Zone;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One attempt to add the privacy zones and geofences that an account lacks. Another attempt adds none twice. */
final class AreaImport {
    /** An export rounds coordinates; degrees. */
    private static final double TOLERANCE = 1e-7;

    private final Bus bus;
    private final Owner owner;
    private final List<String> differing = new ArrayList<>();

    AreaImport(Bus bus, Owner owner) {
        this.bus = bus;
        this.owner = owner;
    }

    /** Adds them, and returns a sentence if the account has some of them in another form. */
    Future<Optional<String>> addMissing(ExportedAreas areas) {
        return bus.ask(ZoneApi.LIST, new ZoneApi.ListZones(owner))
                .compose(own -> addZones(areas.zones(), own.zones()))
                .compose(_ -> bus.ask(GeofenceApi.LIST, new GeofenceApi.ListGeofences(owner, Optional.empty())))
                .compose(own -> addGeofences(areas.geofences(), own.geofences()))
                .map(_ -> differing.isEmpty()
                        ? Optional.empty()
                        : Optional.of("These differ from the account's own, which were kept: "
                                + String.join(", ", differing) + "."));
    }

    private Future<Void> addZones(List<Zone> exported, List<PrivacyZone> own) {
        Future<Void> added = Future.succeededFuture();
        for (Zone zone : exported) {
            List<PrivacyZone> same =
                    own.stream().filter(one -> isSameZone(zone, one)).toList();
            if (same.stream().anyMatch(one -> one.radius() == zone.radius() && one.enabled() == zone.enabled())) {
                continue;
            }
            // A larger zone is added beside the account's, so none is ever turned off or made smaller.
            if (same.stream().allMatch(one -> zone.enabled() && one.radius() < zone.radius())) {
                var fields = new ZoneApi.ZoneFields(
                        Optional.of(zone.name()),
                        Optional.of(new ZoneApi.Centre(zone.lon(), zone.lat())),
                        Optional.of(zone.radius()),
                        Optional.of(zone.enabled()));
                added = added.compose(_ -> bus.ask(ZoneApi.CREATE, new ZoneApi.CreateZone(owner, fields, zone.home())))
                        .mapEmpty();
            } else {
                differing.add(zone.name().isEmpty() ? "the zone of a home" : zone.name());
            }
        }
        return added;
    }

    private static boolean isSameZone(Zone zone, PrivacyZone own) {
        double metres = Geodesy.distanceMetres(zone.lon(), zone.lat(), own.lon(), own.lat());
        return metres <= (zone.home() && own.home() ? PrivacyZone.SAME_HOME : 1);
    }

    private Future<Void> addGeofences(List<Draft> exported, List<Geofence> own) {
        Map<String, Geofence> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        own.forEach(one -> names.put(one.name(), one));
        Map<String, Geofence> ids = own.stream().collect(Collectors.toMap(Geofence::id, one -> one));
        List<Draft> missing = new ArrayList<>();
        for (Draft draft : exported) {
            Optional<Geofence> byName = draft.name().map(names::get);
            Optional<Geofence> byId = draft.id().map(ids::get);
            if (byName.or(() -> byId).filter(one -> isSameArea(draft, one)).isPresent()) {
                continue;
            }
            if (byName.isPresent()) {
                differing.add(byName.get().name());
            } else {
                Optional<String> id = byId.isEmpty() ? draft.id() : Optional.empty();
                missing.add(new Draft(id, draft.name(), draft.shape(), draft.place(), draft.radius()));
            }
        }
        return missing.isEmpty()
                ? Future.succeededFuture()
                : bus.ask(GeofenceApi.ADD, new GeofenceApi.AddGeofences(owner, missing))
                        .mapEmpty();
    }

    private static boolean isSameArea(Draft draft, Geofence own) {
        return draft.radius().orElse(0) == own.radius()
                && draft.shape()
                        .orElseThrow()
                        .geometry()
                        .equalsExact(own.shape().geometry(), TOLERANCE);
    }
}
