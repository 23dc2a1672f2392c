package datapunk.lake.store.geofence;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.geofence.Geofence;
import datapunk.lake.bus.store.geofence.GeofenceApi.ListVisits;
import datapunk.lake.bus.store.geofence.GeofenceApi.Occupant;
import datapunk.lake.bus.store.geofence.GeofenceVisits;
import datapunk.lake.bus.store.geofence.GeofenceVisits.Month;
import datapunk.lake.bus.store.geofence.GeofenceVisits.Visit;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.geofence.GeofenceArea;
import datapunk.lake.pg.RowBytes;
import datapunk.lake.store.geofence.VisitFinder.Interval;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.life.Localities;
import datapunk.lake.timeline.move.TravelMode;
import io.vertx.sqlclient.Row;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Computes the visits to a geofence from the stays and moves. So they reach back to the first import, count each time
 * once however many devices recorded it, and follow the user's edits.
 */
final class VisitHistory {
    private VisitHistory() {}

    static GeofenceVisits read(LakeSnapshot snapshot, Geofence geofence, ListVisits asked) {
        var finder = new VisitFinder(GeofenceArea.of(geofence.shape(), geofence.radius()));
        scanTimeline(snapshot, finder);
        Period period = asked.period();
        List<Interval> visits = finder.visits().stream()
                .filter(visit ->
                        visit.start() < period.to() && (visit.end() > period.from() || visit.start() == period.from()))
                .map(visit -> new Interval(
                        Math.max(visit.start(), period.from()),
                        Math.min(visit.end(), period.to()),
                        visit.lon(),
                        visit.lat()))
                .toList();
        boolean isOngoing = finder.isInside() && geofence.inside().stream().anyMatch(Occupant::own);
        var localities = new Localities(Gazetteer.load());
        List<Visit> page = visits.reversed().stream()
                .skip(asked.offset())
                .limit(asked.limit())
                .map(visit -> new Visit(
                        visit.start(),
                        visit.end(),
                        localities.at(visit.lon(), visit.lat()).timeZone(),
                        isOngoing && visit.end() == finder.visits().getLast().end()))
                .toList();
        return new GeofenceVisits(
                visits.size(),
                visits.stream().mapToLong(Interval::start).min(),
                visits.stream().mapToLong(Interval::end).max(),
                sumByMonth(visits, ZoneId.of(asked.zone())),
                page);
    }

    private static void scanTimeline(LakeSnapshot snapshot, VisitFinder finder) {
        List<Row> page = readPage(snapshot, OffsetDateTime.MIN);
        while (!page.isEmpty()) {
            Set<Interval> nearStays = page.stream()
                    .filter(row -> row.getBoolean("follows_points"))
                    .map(VisitHistory::readStay)
                    .filter(finder::needsPoints)
                    .collect(Collectors.toCollection(LinkedHashSet::new));
            var points = new StayPoints(
                    snapshot,
                    nearStays.stream()
                            .map(stay -> new Period(stay.start(), stay.end()))
                            .toList());
            for (Row row : page) {
                if (row.getString("mode") != null) {
                    addMove(row, finder);
                } else if (nearStays.contains(readStay(row))) {
                    finder.addStay(readStay(row), points);
                } else {
                    finder.addStay(readStay(row));
                }
            }
            page = readPage(snapshot, page.getLast().getOffsetDateTime("t_start"));
        }
    }

    private static List<Row> readPage(LakeSnapshot snapshot, OffsetDateTime after) {
        return snapshot.rows(VisitHistory.class, "timeline_page", after).stream()
                .toList();
    }

    private static Interval readStay(Row row) {
        int[] position = readInts(row, "path");
        return new Interval(
                StayPoints.toMillis(row, "t_start"), StayPoints.toMillis(row, "t_end"), position[0], position[1]);
    }

    private static void addMove(Row row, VisitFinder finder) {
        long start = StayPoints.toMillis(row, "t_start");
        long end = StayPoints.toMillis(row, "t_end");
        int[] path = readInts(row, "path");
        int[] seconds = readInts(row, "seconds");
        int count = path.length / 2;
        boolean isFlight = TravelMode.ofCode(row.getString("mode")) == TravelMode.PLANE;
        for (int i = 0; i < count; i++) {
            long offset = seconds.length == count ? 1000L * seconds[i] : (end - start) * i / Math.max(1, count - 1);
            finder.addRoutePoint(Math.min(end, start + offset), path[2 * i], path[2 * i + 1], isFlight);
        }
    }

    private static int[] readInts(Row row, String column) {
        return new RowBytes(ByteBuffer.wrap(row.getBuffer(column).getBytes())).int4sBody(0);
    }

    /** A visit counts in the month in which it began, and its time is split between the months. */
    private static List<Month> sumByMonth(List<Interval> visits, ZoneId zone) {
        Map<YearMonth, Month> months = new TreeMap<>();
        for (Interval visit : visits) {
            long from = visit.start();
            do {
                YearMonth month = YearMonth.from(Instant.ofEpochMilli(from).atZone(zone));
                long next = month.plusMonths(1)
                        .atDay(1)
                        .atStartOfDay(zone)
                        .toInstant()
                        .toEpochMilli();
                months.merge(
                        month,
                        new Month(
                                month.toString(),
                                from == visit.start() ? 1 : 0,
                                Math.floorDiv(Math.min(next, visit.end()), 1000) - Math.floorDiv(from, 1000)),
                        (a, b) -> new Month(a.month(), a.count() + b.count(), a.seconds() + b.seconds()));
                from = next;
            } while (from < visit.end());
        }
        return List.copyOf(months.values());
    }
}
