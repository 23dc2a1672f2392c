package datapunk.lake.geo.geofence;

import datapunk.lake.model.Shape;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.Point;

/** The area within a geofence. Positions are WGS 84 degrees, with longitudes between -180 and 180. */
public sealed interface GeofenceArea permits CircleArea, PolygonArea {
    /**
     * Creates the area of a shape that {@link GeofenceShapes} has accepted.
     *
     * @param radius metres, if the shape is a point
     */
    static GeofenceArea of(Shape shape, double radius) {
        Geometry geometry = shape.geometry();
        return geometry instanceof Point centre
                ? new CircleArea(centre.getX(), centre.getY(), radius)
                : new PolygonArea(geometry);
    }

    /** The bounding box. Its longitudes continue beyond ±180 if it crosses the antimeridian. */
    Envelope bounds();

    /** Whether a position is inside or on the boundary. */
    boolean contains(double lon, double lat);

    /** Whether any part of the boundary, including that of a hole, is within this distance of a position. */
    boolean isNearBoundary(double lon, double lat, double metres);
}
