package datapunk.lake.store.geofence;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.store.geofence.Geofence;
import datapunk.lake.bus.store.geofence.Geofence.Draft;
import datapunk.lake.geo.geofence.GeofenceArea;
import datapunk.lake.geo.geofence.GeofenceShapes;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Shape;
import datapunk.lake.model.export.GeometryJson;
import datapunk.lake.model.live.Slugs;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.ways.PlaceId;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.Point;

/** Changes the geofences of an account in one transaction. It excludes compaction, which detects the crossings. */
final class GeofenceWriter {
    private static final double DEFAULT_RADIUS = 100;
    private static final int MAX_NAME_LENGTH = 100;

    /** Compaction may have all of an account's shapes in memory. */
    private static final int MAX_TOTAL_VERTICES = 200_000;

    private final Statements statements;
    private final int shard;
    private final PresenceRows presence;

    /** The ID of each geofence, by its name in lower case. */
    private final Map<String, String> idsByName = new HashMap<>();

    GeofenceWriter(Connection connection, Owner owner) throws SQLException {
        this.statements = new Statements(connection, GeofenceWriter.class);
        this.shard = owner.shard();
        this.presence = new PresenceRows(connection, shard);
        Locks.journals(connection, shard);
        statements
                .query("geofence_names", shard)
                .forEach(row -> idsByName.put(row.getString(2).toLowerCase(Locale.ROOT), row.getString(1)));
    }

    private record Definition(String name, Shape shape, double radius) {}

    /** Adds geofences, and returns their IDs. */
    List<String> add(List<Draft> drafts) throws SQLException {
        if (idsByName.size() + drafts.size() > Geofence.MAX_COUNT) {
            throw tooMany(Geofence.MAX_COUNT, "geofences. Remove some first");
        }
        Set<String> taken = new HashSet<>(idsByName.values());
        for (Draft draft : drafts) {
            if (draft.id().isPresent() && !taken.add(draft.id().get())) {
                throw Fault.user("geofence-exists", "The ID \"" + draft.id().get() + "\" belongs to another geofence.")
                        .exception();
            }
        }
        Map<String, GeofenceArea> areas = new LinkedHashMap<>();
        for (Draft draft : drafts) {
            Definition definition = define(draft, readPlace(draft));
            String id = draft.id().orElseGet(() -> Slugs.makeUnique(Slugs.of(definition.name(), "geofence"), taken));
            taken.add(id);
            areas.put(id, write(id, definition));
        }
        checkVertices();
        presence.recompute(areas);
        return List.copyOf(areas.keySet());
    }

    void change(String id, Draft draft, Seen seen) throws SQLException {
        Definition former;
        try (var s = statements.prepare("geofence_read", shard, id);
                var found = s.executeQuery()) {
            if (!found.next()) {
                throw GeofenceRows.unknown();
            }
            former = new Definition(found.getString(1), Shape.ofEwkb(found.getBytes(2)), found.getDouble(3));
        }
        Definition definition = define(draft, Optional.of(former));
        if (!seen.isEmpty()) {
            seen.check(describe(former), describe(definition));
        }
        GeofenceArea area = write(id, definition);
        if (!definition.shape().equals(former.shape()) || definition.radius() != former.radius()) {
            checkVertices();
            presence.recompute(Map.of(id, area));
        }
    }

    /** Returns the fields as the API has them. Those of the other kind of shape are null. */
    private static JsonObject describe(Definition definition) {
        Geometry geometry = definition.shape().geometry();
        JsonObject json = JsonObject.of("name", definition.name());
        if (geometry instanceof Point centre) {
            return json.put("lon", centre.getX())
                    .put("lat", centre.getY())
                    .put("radius", definition.radius())
                    .putNull("geometry");
        }
        var text = new StringWriter();
        try (JsonGenerator out = new JsonFactory().createGenerator(text)) {
            GeometryJson.write(out, geometry);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return json.putNull("lon").putNull("lat").putNull("radius").put("geometry", new JsonObject(text.toString()));
    }

    void remove(String id) throws SQLException {
        if (statements.update("geofence_remove", shard, id, shard, id) == 0) {
            throw GeofenceRows.unknown();
        }
    }

    private Optional<Definition> readPlace(Draft draft) throws SQLException {
        if (draft.place().isEmpty()) {
            return Optional.empty();
        }
        try (var s = statements.prepare("geofence_places", shard);
                var found = s.executeQuery()) {
            while (found.next()) {
                int lon = found.getInt(1);
                int lat = found.getInt(2);
                if (PlaceId.of(lon, lat).equals(draft.place().get())) {
                    return Optional.of(new Definition(found.getString(3), Shape.point(lon / 1e7, lat / 1e7), 0));
                }
            }
        }
        throw Fault.missing("place-unknown", "Place not found. List places with GET /api/places.")
                .exception();
    }

    private static Definition define(Draft draft, Optional<Definition> defaults) {
        String name =
                draft.name().or(() -> defaults.map(Definition::name)).orElse("").strip();
        if (name.isEmpty()
                || name.codePointCount(0, name.length()) > MAX_NAME_LENGTH
                || name.codePoints().anyMatch(GeofenceWriter::isUnprintable)) {
            throw invalid("A geofence needs a name of 1 to " + MAX_NAME_LENGTH + " printable characters.");
        }
        Shape shape = draft.shape()
                .or(() -> defaults.map(Definition::shape))
                .orElseThrow(() -> invalid("A geofence needs lon and lat, a place or a GeoJSON geometry."));
        boolean isCircle = shape.geometry() instanceof Point;
        if (!isCircle && draft.radius().isPresent()) {
            throw invalid("\"" + name + "\" is a polygon, so it cannot have a radius.");
        }
        double usual =
                defaults.map(Definition::radius).filter(metres -> metres > 0).orElse(DEFAULT_RADIUS);
        double radius = isCircle ? draft.radius().orElse(usual) : 0;
        try {
            return new Definition(name, GeofenceShapes.normalize(shape, radius), radius);
        } catch (GeofenceShapes.InvalidShapeException e) {
            throw invalid("\"" + name + "\" is not a valid geofence. " + e.getMessage());
        }
    }

    private static boolean isUnprintable(int codePoint) {
        return Character.isISOControl(codePoint) || Character.getType(codePoint) == Character.SURROGATE;
    }

    private GeofenceArea write(String id, Definition definition) throws SQLException {
        String holder = idsByName.putIfAbsent(definition.name().toLowerCase(Locale.ROOT), id);
        if (holder != null && !holder.equals(id)) {
            throw Fault.user(
                            "geofence-exists",
                            "The name \"" + definition.name() + "\" belongs to another geofence. Choose another name.")
                    .exception();
        }
        GeofenceArea area = GeofenceArea.of(definition.shape(), definition.radius());
        Envelope box = area.bounds();
        statements.update(
                "geofence_write",
                shard,
                id,
                definition.name(),
                definition.shape().ewkb(),
                definition.radius(),
                box.getMinX(),
                box.getMinY(),
                box.getMaxX(),
                box.getMaxY());
        return area;
    }

    private void checkVertices() throws SQLException {
        if (statements.queryLong("geofence_vertices", shard) > MAX_TOTAL_VERTICES) {
            throw tooMany(MAX_TOTAL_VERTICES, "vertices in all its geofences. Simplify or remove some polygons");
        }
    }

    private static FaultException tooMany(int limit, String what) {
        return Fault.user(
                        "too-many-geofences",
                        String.format(Locale.ROOT, "An account can have at most %,d %s.", limit, what))
                .exception();
    }

    private static FaultException invalid(String cause) {
        return Fault.user(Geofence.INVALID, cause).exception();
    }
}
