package datapunk.lake.ingest.job;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.geofence.GeoJsonShapes;
import datapunk.lake.bus.store.geofence.Geofence;
import datapunk.lake.bus.store.share.PrivacyZone;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/** The privacy zones and geofences in a file of an export. */
record ExportedAreas(List<Zone> zones, List<Geofence.Draft> geofences) {
    private static final int MAX_NAME_LENGTH = 100;

    /** A privacy zone; see {@link PrivacyZone}. */
    record Zone(String name, double lon, double lat, int radius, boolean enabled, boolean home) {}

    /** Reads the lines of a file. If any is invalid, the fault is {@code area-malformed}. */
    static ExportedAreas parse(List<String> lines) {
        List<Zone> zones = new ArrayList<>();
        List<Geofence.Draft> geofences = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            try {
                var json = new JsonObject(lines.get(i));
                if (json.getValue("features") instanceof JsonArray features) {
                    features.forEach(feature -> geofences.add(readGeofence(feature)));
                } else {
                    zones.add(readZone(json));
                }
            } catch (DecodeException | FaultException | IllegalArgumentException _) {
                throw Fault.user("area-malformed", "Line " + (i + 2) + " is invalid. Export it again.")
                        .exception();
            }
        }
        return new ExportedAreas(List.copyOf(zones), List.copyOf(geofences));
    }

    private static Zone readZone(JsonObject json) {
        String name = require(json, "name", String.class);
        var zone = new Zone(
                name,
                require(json, "lon", Number.class).doubleValue(),
                require(json, "lat", Number.class).doubleValue(),
                require(json, "radius", Integer.class),
                require(json, "enabled", Boolean.class),
                // Release 0fbe4160 did not write the field, but only a home starts without a name.
                json.containsKey("home") ? require(json, "home", Boolean.class) : name.isEmpty());
        if (Math.abs(zone.lon()) > 180
                || Math.abs(zone.lat()) > 90
                || zone.radius() < PrivacyZone.MIN_RADIUS
                || zone.radius() > PrivacyZone.MAX_RADIUS
                || name.codePointCount(0, name.length()) > MAX_NAME_LENGTH
                || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("zone");
        }
        return zone;
    }

    private static Geofence.Draft readGeofence(@Nullable Object feature) {
        JsonObject properties = require(feature, "properties", JsonObject.class);
        String id = require(properties, "geofence", String.class);
        if (!Geofence.ID.matcher(id).matches()) {
            throw new IllegalArgumentException("geofence");
        }
        return new Geofence.Draft(
                Optional.of(id),
                Optional.of(require(properties, "name", String.class)),
                Optional.of(GeoJsonShapes.read(require(feature, "geometry", JsonObject.class))),
                Optional.empty(),
                properties.containsKey("radius")
                        ? OptionalDouble.of(
                                require(properties, "radius", Number.class).doubleValue())
                        : OptionalDouble.empty());
    }

    private static <T> T require(@Nullable Object parent, String name, Class<T> type) {
        return Optional.ofNullable(parent instanceof JsonObject json ? json.getValue(name) : null)
                .filter(type::isInstance)
                .map(type::cast)
                .orElseThrow(() -> new IllegalArgumentException(name));
    }
}
