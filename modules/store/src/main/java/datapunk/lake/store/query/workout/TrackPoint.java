package datapunk.lake.store.query.workout;

import datapunk.lake.geo.Geodesy;
import datapunk.lake.model.Fix;
import datapunk.lake.model.table.FixTable;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * A position during a workout, in degrees and metres.
 *
 * @param altitude NaN if unknown
 * @param odometer the distance that the device had counted until then, or NaN
 */
record TrackPoint(long time, double lon, double lat, double altitude, double odometer) {
    static TrackPoint of(FixTable table, int row) {
        int altitude = table.get(FixTable.Column.ALTITUDE, row);
        return new TrackPoint(
                table.time(row),
                table.lon(row) / 1e7,
                table.lat(row) / 1e7,
                altitude == Fix.ScaledMeasurements.NONE ? Double.NaN : altitude / 1000.0,
                readOdometer(table.attributes(row)));
    }

    /** FIT and TCX files have it under these names. */
    private static double readOdometer(@Nullable String json) {
        if (json == null || !json.contains("istance")) {
            return Double.NaN;
        }
        var attributes = new JsonObject(json);
        Object value = attributes.getValue("distance", attributes.getValue("DistanceMeters"));
        try {
            return value == null ? Double.NaN : Double.parseDouble(value.toString());
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }

    /** The metres since an earlier point: as the device counted them, or else in a straight line. */
    double metresSince(TrackPoint earlier) {
        double counted = odometer - earlier.odometer;
        return counted >= 0 ? counted : Geodesy.distanceMetres(earlier.lon, earlier.lat, lon, lat);
    }
}
