package datapunk.lake.geo.privacy;

import datapunk.lake.geo.BoundingBox;
import datapunk.lake.geo.Geodesy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.LineSegment;
import org.locationtech.jts.geom.util.AffineTransformation;
import org.locationtech.jts.index.strtree.STRtree;
import org.locationtech.jts.operation.overlayng.OverlayNG;
import org.locationtech.jts.operation.overlayng.OverlayNGRobust;

/**
 * Removes hidden areas from routes. The result does not depend on where in an area the hidden points are, or on their
 * times. A segment that ends in an area is therefore not cut at the edge, where it would point at its hidden end.
 */
public final class RouteClipper {
    private static final GeometryFactory FACTORY = new GeometryFactory();
    private static final int CORNERS = 64;
    /** Keeps a coordinate outside when it is rounded, metres. */
    private static final double MARGIN = 1;
    /** A segment that starts so many radii away is drawn towards the shifted centre instead of being dropped. */
    private static final int FAR = 10;

    private final List<HiddenArea> areas;
    /** The polygon of each area, also one turn further east and west for lines that cross the antimeridian. */
    private final STRtree polygons = new STRtree();

    /** A clipper for these areas. */
    public RouteClipper(List<HiddenArea> areas) {
        this.areas = List.copyOf(areas);
        for (HiddenArea area : areas) {
            Geometry polygon = circumscribe(area);
            for (int turn = -360; turn <= 360; turn += 360) {
                Geometry copy =
                        AffineTransformation.translationInstance(turn, 0).transform(polygon);
                polygons.insert(copy.getEnvelopeInternal(), copy);
            }
        }
    }

    /** Whether a position must not be shown. */
    public boolean hides(double lon, double lat) {
        return findArea(lon, lat).isPresent();
    }

    /** The visible parts of a route, in order. Each has at least two points. */
    public List<List<RoutePoint>> clip(List<RoutePoint> route) {
        List<List<RoutePoint>> parts = new ArrayList<>();
        boolean isJoined = false;
        for (int i = 1; i < route.size(); i++) {
            List<List<RoutePoint>> pieces = clipSegment(route.get(i - 1), route.get(i));
            for (List<RoutePoint> piece : pieces) {
                if (isJoined && parts.getLast().getLast().equals(piece.getFirst())) {
                    parts.getLast().add(piece.getLast());
                } else {
                    parts.add(new ArrayList<>(piece));
                }
            }
            isJoined = !pieces.isEmpty();
        }
        return parts;
    }

    private List<List<RoutePoint>> clipSegment(RoutePoint from, RoutePoint to) {
        Optional<HiddenArea> first = findArea(from.lon(), from.lat());
        Optional<HiddenArea> last = findArea(to.lon(), to.lat());
        if (first.isPresent()) {
            return first.filter(area -> last.isEmpty() && isFar(area, to))
                    .map(area -> cut(new RoutePoint(area.lon(), area.lat(), to.time()), to))
                    .orElse(List.of());
        }
        if (last.isPresent()) {
            return last.filter(area -> isFar(area, from))
                    .map(area -> cut(from, new RoutePoint(area.lon(), area.lat(), from.time())))
                    .orElse(List.of());
        }
        return cut(from, to);
    }

    private static boolean isFar(HiddenArea area, RoutePoint point) {
        return area.measureDistance(point.lon(), point.lat()) > FAR * area.radius();
    }

    /** The pieces of a straight line outside the areas, each as its two ends. */
    private List<List<RoutePoint>> cut(RoutePoint from, RoutePoint to) {
        var segment = new LineSegment(
                from.lon(), from.lat(), from.lon() + Geodesy.normalizeLongitude(to.lon() - from.lon()), to.lat());
        List<Geometry> near = new ArrayList<>();
        polygons.query(new Envelope(segment.p0, segment.p1), polygon -> near.add((Geometry) polygon));
        if (segment.getLength() == 0 || near.isEmpty()) {
            return List.of(List.of(from, to));
        }
        Geometry outside =
                OverlayNGRobust.overlay(segment.toGeometry(FACTORY), OverlayNGRobust.union(near), OverlayNG.DIFFERENCE);
        return IntStream.range(0, outside.getNumGeometries())
                .mapToObj(piece -> Stream.of(outside.getGeometryN(piece).getCoordinates())
                        .mapToDouble(segment::projectionFactor)
                        .summaryStatistics())
                .filter(range -> range.getMax() > range.getMin())
                .sorted(Comparator.comparingDouble(DoubleSummaryStatistics::getMin))
                .map(range -> List.of(from.interpolate(to, range.getMin()), from.interpolate(to, range.getMax())))
                .filter(piece -> piece.stream().noneMatch(end -> hides(end.lon(), end.lat())))
                .toList();
    }

    private Optional<HiddenArea> findArea(double lon, double lat) {
        for (HiddenArea area : areas) {
            double reach = area.radius() + MARGIN;
            boolean isNear = Math.toRadians(Math.abs(lat - area.lat())) * Geodesy.EARTH_METRES <= reach;
            if (isNear && area.measureDistance(lon, lat) <= reach) {
                return Optional.of(area);
            }
        }
        return Optional.empty();
    }

    /** A polygon around an area. Close to a pole, where no polygon in degrees follows a circle, it is a whole band. */
    private static Geometry circumscribe(HiddenArea area) {
        double metres = (area.radius() + 2 * MARGIN) / Math.cos(Math.PI / CORNERS);
        if (Math.abs(area.lat()) > 89) {
            BoundingBox box = Geodesy.boxAround(area.lon(), area.lat(), metres);
            return FACTORY.toGeometry(new Envelope(-180, 180, box.south(), box.north()));
        }
        return FACTORY.createPolygon(IntStream.rangeClosed(0, CORNERS)
                .mapToObj(corner -> area.travel(2 * Math.PI * (corner % CORNERS) / CORNERS, metres))
                .toArray(Coordinate[]::new));
    }
}
