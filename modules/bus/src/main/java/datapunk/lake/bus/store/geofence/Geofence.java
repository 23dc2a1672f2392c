package datapunk.lake.bus.store.geofence;

import datapunk.lake.bus.store.Area;
import datapunk.lake.bus.store.geofence.GeofenceApi.Occupant;
import datapunk.lake.model.Shape;
import datapunk.lake.model.hash.Sha256;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/**
 * A named area whose crossings are events.
 *
 * @param id lower-case letters, digits and hyphens, made from its first name; it never changes
 * @param shape the centre of a circle, or polygons whose longitudes continue beyond ±180
 * @param radius metres; 0 for polygons
 * @param bounds west is less than east, even across the antimeridian
 * @param created UTC milliseconds
 */
public record Geofence(
        String id, String name, Shape shape, double radius, Area.Box bounds, long created, List<Occupant> inside) {
    /** The most geofences in one account. */
    public static final int MAX_COUNT = 5_000;

    /** What every ID matches. */
    public static final Pattern ID = Pattern.compile("[a-z0-9-]{1,100}");

    /** The fault code of a name or shape that cannot be accepted. */
    public static final String INVALID = "geofence-invalid";

    /** The fault code of a query for an area that the geofence no longer has. */
    public static final String RESHAPED = "geofence-reshaped";

    public Geofence {
        inside = List.copyOf(inside);
    }

    /** Computes a hash of the shape and the radius. */
    public String hashArea() {
        return new Sha256().add(shape.ewkb()).add(Double.toString(radius)).hex();
    }

    /**
     * What a user gives to create or change a geofence. Anything absent stays as it is, or gets its default.
     *
     * @param place the ID of a place, which gives the centre and the default name
     */
    public record Draft(
            Optional<String> id,
            Optional<String> name,
            Optional<Shape> shape,
            Optional<String> place,
            OptionalDouble radius) {}
}
