package datapunk.lake.geo.geofence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.geo.geofence.GeofenceShapes.InvalidShapeException;
import datapunk.lake.model.Shape;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.locationtech.jts.io.ParseException;
import org.locationtech.jts.io.WKTReader;

class GeofenceShapesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POLYGON ((0 0, 2 2, 2 0, 0 2, 0 0))                            | 0 | overlaps itself near latitude 1.000000, longitude 1.000000
            POLYGON ((179 0, -179 2, -179 0, 179 2, 179 0))                | 0 | crosses or overlaps itself
            POLYGON ((0 0, 2 0, 0 2, 0 0), (5 5, 6 5, 5 6, 5 5))           | 0 | A hole lies outside
            POLYGON ((0 0, 1 1, 1 1, 0 0))                                 | 0 | fewer than three
            POLYGON ((0 0, 1 1, 2 2, 0 0))                                 | 0 | itself
            POLYGON ((0 80, 120 80, -120 80, 0 80))                        | 0 | around the earth or a pole
            POLYGON ((37 -122, 38 -122, 38 -121, 37 -122))                 | 0 | check their order
            MULTIPOLYGON (((0 0, 9 0, 0 9, 0 0)), ((1 1, 2 1, 1 2, 1 1)))  | 0 | lies within another
            LINESTRING (0 0, 1 1)                                          | 0 | a circle or a polygon
            POINT (181 0)                                                  | 100 | not a position
            POINT (0 0)                                                    | 9 | between 10 and 500,000 metres
            POINT (0 0)                                                    | NaN | between 10 and 500,000 metres
            """)
    void anInvalidShapeIsRefusedWithTheCause(String wkt, double radius, String cause) {
        String message = assertThrows(InvalidShapeException.class, () -> normalize(wkt, radius))
                .getMessage();
        assertTrue(message.contains(cause), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POLYGON ((179 -17, -179 -17, -179 -16, 179 -16, 179 -17))",
                "POLYGON ((-179 -17, -179 -16, 179 -16, 179 -17, -179 -17))",
                "POLYGON ((179 -17, 181 -17, 181 -16, 179 -16, 179 -17))",
                "POLYGON ((-181 -17, -179 -17, -179 -16, -181 -16, -181 -17))",
                "MULTIPOLYGON (((179 -17, 180 -17, 180 -16, 179 -16, 179 -17)),"
                        + " ((-180 -17, -179 -17, -179 -16, -180 -16, -180 -17)))"
            })
    void everyWayToWriteAPolygonAcrossTheAntimeridianMeansTheSame(String wkt) throws Exception {
        Shape shape = normalize(wkt, 0);
        GeofenceArea area = GeofenceArea.of(shape, 0);
        for (double lon : new double[] {179.5, 180, -180, -179.5}) {
            assertTrue(area.contains(lon, -16.5), "at " + lon);
        }
        for (double lon : new double[] {178.9, 0, -178.9}) {
            assertFalse(area.contains(lon, -16.5), "at " + lon);
        }
        assertEquals(2, area.bounds().getWidth());
        assertEquals(shape, GeofenceShapes.normalize(shape, 0));
    }

    private static Shape normalize(String wkt, double radius) throws ParseException, InvalidShapeException {
        return GeofenceShapes.normalize(Shape.of(new WKTReader().read(wkt)), radius);
    }
}
