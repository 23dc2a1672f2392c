package datapunk.lake.geo.geofence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.geo.Geodesy;
import datapunk.lake.geo.geofence.CrossingDetector.Crossing;
import datapunk.lake.geo.geofence.GeofenceShapes.InvalidShapeException;
import datapunk.lake.model.Shape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.LinearRing;

/** Somebody walks in and out of a geofence and lingers at its boundary, while the phone reports noisy points. */
class CrossingDetectorProperties {
    private static final int WALKS = 300;
    private static final GeometryFactory FACTORY = new GeometryFactory();

    enum Kind {
        CIRCLE,
        POLYGON,
        HOLE
    }

    /** A plane in metres around a position. The boundary is {@code size} east of it. */
    private record Site(Kind kind, double lon, double lat, double size) {
        static Site draw(Kind kind, Random random) {
            double size = 200 + random.nextDouble(800);
            var site = new Site(kind, random.nextDouble(-180, 180), random.nextDouble(-70, 70), size);
            // In half of the walks, the antimeridian runs through the geofence or along its boundary.
            double shift = site.at(random.nextBoolean() ? size : 0, 0).x - site.lon;
            return random.nextBoolean() ? site : new Site(kind, 180 - Math.abs(shift) % 360, site.lat, size);
        }

        Coordinate at(double east, double north) {
            double degree = Math.toRadians(Geodesy.EARTH_METRES);
            return new Coordinate(
                    Geodesy.normalizeLongitude(lon + east / degree / Math.cos(Math.toRadians(lat))),
                    lat + north / degree);
        }

        GeofenceArea area() throws InvalidShapeException {
            Shape shape = switch (kind) {
                case CIRCLE -> Shape.point(Geodesy.normalizeLongitude(lon), lat);
                case POLYGON -> Shape.of(FACTORY.createPolygon(square(size)));
                case HOLE -> Shape.of(FACTORY.createPolygon(square(3 * size), new LinearRing[] {square(size)}));
            };
            return GeofenceArea.of(GeofenceShapes.normalize(shape, size), size);
        }

        private LinearRing square(double half) {
            return FACTORY.createLinearRing(new Coordinate[] {
                at(-half, -half), at(half, -half), at(half, half), at(-half, half), at(-half, -half)
            });
        }

        /** How far east somebody is who is this far outside; negative is inside. */
        double east(double outside) {
            return kind == Kind.HOLE ? size - outside : size + outside;
        }
    }

    private record Fix(long time, Coordinate at, double accuracy) {}

    @ParameterizedTest
    @EnumSource
    void eachRealCrossingGivesOneEvent(Kind kind) throws InvalidShapeException {
        for (int seed = 0; seed < WALKS; seed++) {
            var random = new Random(seed);
            var site = Site.draw(kind, random);
            int visits = random.nextInt(5);
            List<Fix> fixes = walk(site, visits, random);
            List<Crossing> expected = IntStream.range(0, 2 * visits)
                    .mapToObj(i -> new Crossing("g", i % 2 == 0))
                    .toList();
            var detector = new CrossingDetector(Map.of("g", site.area()));
            assertEquals(expected, detect(detector, List.of(fixes)), "seed " + seed);
            assertEquals(expected, detect(detector, batches(fixes, random)), "in batches, seed " + seed);
        }
    }

    private static List<Fix> walk(Site site, int visits, Random random) {
        List<Fix> fixes = new ArrayList<>();
        rest(site, 190, fixes, random);
        for (int i = 0; i < 2 * visits; i++) {
            if (random.nextBoolean()) {
                rest(site, random.nextDouble(-60, 60), fixes, random);
            }
            rest(site, i % 2 == 0 ? -190 : 190, fixes, random);
        }
        return fixes;
    }

    /** Each point is anywhere within its accuracy. The last one is good, and a rest may have no other. */
    private static void rest(Site site, double outside, List<Fix> fixes, Random random) {
        for (int left = random.nextBoolean() ? 0 : random.nextInt(100); left >= 0; left--) {
            double accuracy = switch (left == 0 ? 0 : random.nextInt(4)) {
                case 0, 1 -> random.nextDouble(3, 70);
                case 2 -> random.nextDouble(70, 3000);
                default -> Double.NaN;
            };
            double error = random.nextDouble(0.99) * (Double.isNaN(accuracy) ? 20 : accuracy);
            double angle = random.nextDouble(2 * Math.PI);
            Coordinate at = site.at(site.east(outside) + error * Math.cos(angle), error * Math.sin(angle));
            fixes.add(new Fix(1000L * (fixes.size() + 1), at, accuracy));
        }
    }

    /** Batches of any size, which repeat some points of their own and of earlier batches. */
    private static List<List<Fix>> batches(List<Fix> fixes, Random random) {
        List<List<Fix>> batches = new ArrayList<>();
        for (int from = 0; from < fixes.size(); ) {
            int to = Math.min(fixes.size(), from + 1 + random.nextInt(40));
            List<Fix> batch = new ArrayList<>(fixes.subList(from, to));
            random.ints(random.nextInt(5), 0, to).forEach(i -> batch.add(fixes.get(i)));
            batch.sort(Comparator.comparingLong(Fix::time));
            batches.add(batch);
            from = to;
        }
        return batches;
    }

    /** Between batches, only what the database holds is kept. */
    private static List<Crossing> detect(CrossingDetector detector, List<List<Fix>> batches) {
        List<Crossing> crossings = new ArrayList<>();
        Set<String> inside = Set.of();
        long newest = 0;
        for (List<Fix> batch : batches) {
            var tracker = detector.follow(newest, inside);
            batch.forEach(fix -> crossings.addAll(tracker.advance(fix.time, fix.at.x, fix.at.y, fix.accuracy)));
            inside = tracker.inside();
            newest = Math.max(newest, batch.getLast().time);
        }
        return crossings;
    }
}
