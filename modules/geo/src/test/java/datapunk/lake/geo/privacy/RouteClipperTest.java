package datapunk.lake.geo.privacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.geo.Geodesy;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.locationtech.jts.geom.Coordinate;

class RouteClipperTest {
    private final Random random = new Random(20_261_229);

    @Test
    void noPartOfAnyRouteLiesInAZoneAnywhereOnEarth() {
        int checked = 0;
        for (int trial = 0; trial < 400; trial++) {
            RoutePoint home = switch (trial % 8) {
                case 0 -> new RoutePoint(random.nextBoolean() ? 179.999 : -179.999, random.nextDouble(-70, 70), 0);
                case 1 -> new RoutePoint(random.nextDouble(-180, 180), random.nextDouble(88.5, 90), 0);
                default -> pickHome();
            };
            List<HiddenArea> zones = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                RoutePoint centre = i == 0 ? home : pickNear(home, 4000, 0);
                zones.add(new HiddenArea(centre.lon(), centre.lat(), random.nextInt(200, i == 0 ? 5001 : 800)));
            }
            var clipper = new RouteClipper(zones.stream()
                    .map(zone -> HiddenArea.around(zone.lon(), zone.lat(), zone.radius(), "" + random.nextLong(), true))
                    .toList());
            List<RoutePoint> route = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                route.add(pickNear(home, i % 7 == 0 ? 90_000 : 9000, i * 60_000L));
            }
            for (List<RoutePoint> part : clipper.clip(route)) {
                for (int i = 1; i < part.size(); i++) {
                    assertTrue(part.get(i - 1).time() <= part.get(i).time());
                    for (int step = 0; step <= 20; step++) {
                        RoutePoint shown = part.get(i - 1).interpolate(part.get(i), step / 20.0);
                        assertTrue(
                                zones.stream().allMatch(z -> z.measureDistance(shown.lon(), shown.lat()) > z.radius()),
                                () -> shown + " in " + zones);
                        checked++;
                    }
                }
            }
        }
        assertTrue(checked > 100_000, "only " + checked + " coordinates were left");
    }

    @Test
    void aCircleFittedToTheEndsOfManyRoutesMissesTheHome() {
        for (int trial = 0; trial < 60; trial++) {
            RoutePoint home = pickHome();
            int radius = trial % 2 == 0 ? 200 : random.nextInt(200, 3000);
            HiddenArea shifted = HiddenArea.around(home.lon(), home.lat(), radius, "secret " + trial, trial % 4 < 2);
            var unshifted = new HiddenArea(home.lon(), home.lat(), shifted.radius());

            assertTrue(measureFitError(home, unshifted) < 10, "the fit finds the centre of a plain circle");
            double error = measureFitError(home, shifted);
            assertTrue(error > 100, "the fit came within " + error + " m");
        }
    }

    @Test
    void theResultDoesNotDependOnTheHiddenPoints() {
        int visible = 0;
        for (int trial = 0; trial < 300; trial++) {
            RoutePoint home = pickHome();
            var clipper = new RouteClipper(List.of(HiddenArea.around(home.lon(), home.lat(), 200, "s" + trial, true)));
            List<RoutePoint> one = new ArrayList<>();
            List<RoutePoint> other = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                boolean isHidden = random.nextInt(3) == 0;
                RoutePoint point = pickNear(home, isHidden ? 200 : 12_000, i * 1000L);
                one.add(point);
                other.add(isHidden ? pickNear(home, 200, i * 1000L + random.nextInt(999)) : point);
            }
            assertEquals(clipper.clip(one), clipper.clip(other));
            visible += clipper.clip(one).size();
        }
        assertTrue(visible > 300);
    }

    @Test
    void aRouteFarFromZonesIsUnchangedAndOneThroughAZoneIsSplit() {
        var clipper = new RouteClipper(List.of(new HiddenArea(0, 0, 500)));
        List<RoutePoint> beside = List.of(new RoutePoint(-0.1, 1, 0), new RoutePoint(0, 1, 5), new RoutePoint(0, 1, 9));
        List<RoutePoint> through = List.of(new RoutePoint(-0.01, 0, 0), new RoutePoint(0.01, 0, 2000));

        assertEquals(List.of(beside), clipper.clip(beside));
        assertEquals(List.of(through), new RouteClipper(List.of()).clip(through));
        List<List<RoutePoint>> parts = clipper.clip(through);
        assertEquals(2, parts.size());
        assertEquals(through.getFirst(), parts.getFirst().getFirst());
        assertEquals(through.getLast(), parts.getLast().getLast());
        assertEquals(
                1005, parts.getFirst().getLast().measureDistance(parts.getLast().getFirst()), 2);
        assertEquals(548, (double) parts.getFirst().getLast().time(), 2);
    }

    @Test
    void aShortSegmentFromAZoneIsDroppedAndALongOneIsKept() {
        var clipper = new RouteClipper(List.of(new HiddenArea(0, 0, 500)));
        var home = new RoutePoint(0, 0.002, 0);

        assertEquals(List.of(), clipper.clip(List.of(home, new RoutePoint(0.02, 0, 9))));
        RoutePoint start =
                clipper.clip(List.of(home, new RoutePoint(2, 0, 9))).getFirst().getFirst();
        assertEquals(0, start.lat(), 1e-9);
        assertEquals(9, start.time());
        assertFalse(clipper.hides(start.lon(), start.lat()));
    }

    @Test
    void redrawingOrResizingAZoneGivesNoSecondSample() {
        HiddenArea first = HiddenArea.around(13.4, 52.5, 200, "secret", true);
        HiddenArea resized = HiddenArea.around(13.4, 52.5, 900, "secret", true);
        HiddenArea redrawn = HiddenArea.around(13.4001, 52.5001, 200, "secret", true);

        assertEquals(new HiddenArea(first.lon(), first.lat(), 1200), resized);
        assertEquals(first.lon() + 0.0001, redrawn.lon(), 1e-7);
        assertEquals(first.lat() + 0.0001, redrawn.lat(), 1e-7);
        assertNotEquals(first, HiddenArea.around(13.4, 52.5, 200, "another", true));
        assertNotEquals(
                first.lat(), HiddenArea.around(13.5, 52.5, 200, "secret", true).lat());
    }

    @Test
    void outsideTownsTheSmallestZoneIsShiftedLikeALargeOne() {
        HiddenArea large = HiddenArea.around(13.4, 52.5, 1000, "secret", true);
        assertEquals(
                new HiddenArea(large.lon(), large.lat(), 1400), HiddenArea.around(13.4, 52.5, 200, "secret", false));
    }

    /** Fits a circle by least squares to the starts of 100 routes from home, and returns its distance from home. */
    private double measureFitError(RoutePoint home, HiddenArea area) {
        var clipper = new RouteClipper(List.of(area));
        var origin = new HiddenArea(home.lon(), home.lat(), 0);
        double metresPerDegree = Math.toRadians(Geodesy.EARTH_METRES);
        List<double[]> ends = new ArrayList<>();
        while (ends.size() < 100) {
            double bearing = random.nextDouble(2 * Math.PI);
            List<RoutePoint> route = new ArrayList<>();
            for (int metres = 0; metres < area.radius() + 1300; metres += 10) {
                Coordinate at = origin.travel(bearing, metres);
                route.add(new RoutePoint(at.x, at.y, metres));
            }
            RoutePoint end = clipper.clip(route).getFirst().getFirst();
            ends.add(new double[] {
                (end.lon() - home.lon()) * metresPerDegree * Math.cos(Math.toRadians(home.lat())),
                (end.lat() - home.lat()) * metresPerDegree
            });
        }
        double meanX = ends.stream().mapToDouble(end -> end[0]).average().orElseThrow();
        double meanY = ends.stream().mapToDouble(end -> end[1]).average().orElseThrow();
        double xx = 0;
        double xy = 0;
        double yy = 0;
        double xr = 0;
        double yr = 0;
        for (double[] end : ends) {
            double x = end[0] - meanX;
            double y = end[1] - meanY;
            xx += x * x;
            xy += x * y;
            yy += y * y;
            xr += x * (x * x + y * y) / 2;
            yr += y * (x * x + y * y) / 2;
        }
        double determinant = xx * yy - xy * xy;
        return Math.hypot(meanX + (xr * yy - yr * xy) / determinant, meanY + (yr * xx - xr * xy) / determinant);
    }

    private RoutePoint pickHome() {
        return new RoutePoint(random.nextDouble(-179, 179), random.nextDouble(-70, 70), 0);
    }

    private RoutePoint pickNear(RoutePoint centre, double metres, long time) {
        Coordinate at = new HiddenArea(centre.lon(), centre.lat(), 0)
                .travel(random.nextDouble(2 * Math.PI), random.nextDouble(metres));
        return new RoutePoint(Geodesy.normalizeLongitude(at.x), at.y, time);
    }
}
