package datapunk.lake.geo.geofence;

import datapunk.lake.geo.BoundingBox;
import datapunk.lake.geo.Geodesy;
import org.locationtech.jts.geom.Envelope;

/** All positions within a great-circle distance of a centre. */
record CircleArea(double centreLon, double centreLat, double radius) implements GeofenceArea {
    @Override
    public Envelope bounds() {
        BoundingBox box = Geodesy.boxAround(centreLon, centreLat, radius);
        return new Envelope(
                box.west() > centreLon ? box.west() - 360 : box.west(),
                box.east() < centreLon ? box.east() + 360 : box.east(),
                box.south(),
                box.north());
    }

    @Override
    public boolean contains(double lon, double lat) {
        return Geodesy.distanceMetres(centreLon, centreLat, lon, lat) <= radius;
    }

    @Override
    public boolean isNearBoundary(double lon, double lat, double metres) {
        return Math.abs(Geodesy.distanceMetres(centreLon, centreLat, lon, lat) - radius) <= metres;
    }
}
