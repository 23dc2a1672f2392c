package datapunk.lake.store.geofence;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.geofence.Geofence;
import datapunk.lake.bus.store.geofence.GeofenceVisits;
import datapunk.lake.bus.store.geofence.GeofenceVisits.Month;
import datapunk.lake.bus.store.geofence.GeofenceVisits.Visit;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.geofence.GeofenceArea;
import datapunk.lake.model.Fix;
import datapunk.lake.pg.RowBytes;
import datapunk.lake.store.geofence.VisitFinder.Interval;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.LifeScan;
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
public final class VisitHistory {
    private VisitHistory() {}

    /** Reads all visits within a period; fault {@link Geofence#RESHAPED}. */
    public static Answer read(LakeSnapshot snapshot, Question.GeofenceHistory asked) {
        GeofenceArea area = readArea(snapshot, asked);
        Period period = asked.period();
        VisitFinder finder = scanTimeline(snapshot, area, findScanStart(snapshot, area, period.from()), period.to());
        List<Interval> visits = finder.visits().stream()
                .filter(visit ->
                        visit.start() < period.to() && (visit.end() > period.from() || visit.start() == period.from()))
                .map(visit -> new Interval(
                        Math.max(visit.start(), period.from()),
                        Math.min(visit.end(), period.to()),
                        visit.lon(),
                        visit.lat()))
                .toList();
        var localities = new Localities(Gazetteer.load());
        List<Visit> newestFirst = visits.reversed().stream()
                .map(visit -> new Visit(
                        visit.start(),
                        visit.end(),
                        localities.at(visit.lon(), visit.lat()).timeZone(),
                        finder.isInside()
                                && visit.end() == finder.visits().getLast().end()))
                .toList();
        Body body = GeofenceVisits.encode(snapshot.memory(), sumByMonth(visits, ZoneId.of(asked.zone())), newestFirst);
        return new Answer(body, "application/octet-stream", false, snapshot.generation());
    }

    private static GeofenceArea readArea(LakeSnapshot snapshot, Question.GeofenceHistory asked) {
        Geofence geofence = snapshot.rows(GeofenceRows.class, "geofences", new String[] {asked.id()}, true).stream()
                .map(GeofenceRows::readGeofence)
                .findFirst()
                .orElseThrow(GeofenceRows::unknown);
        if (!geofence.hashArea().equals(asked.areaHash())) {
            throw new Fault(Fault.Category.CAPACITY, Geofence.RESHAPED, "The geofence is being changed. Try again.")
                    .exception();
        }
        return GeofenceArea.of(geofence.shape(), geofence.radius());
    }

    /**
     * Searches backwards, in growing steps, for a time when the person was outside. Nothing before that affects the
     * period, whereas a visit that reaches into the period has the time zone in which it began.
     */
    private static long findScanStart(LakeSnapshot snapshot, GeofenceArea area, long from) {
        long start = from;
        for (long step = Fix.DAY; ; step *= 2) {
            Row earlier = snapshot.rows(VisitHistory.class, "timeline_before", LifeScan.time(start))
                    .getFirst();
            if (earlier.getValue("t_start") == null) {
                return start;
            }
            long latest = StayPoints.toMillis(earlier, "t_start");
            start = latest - step;
            if (scanTimeline(snapshot, area, start, latest).wasOutsideBefore(from)) {
                return start;
            }
        }
    }

    /** Scans what begins between two times, and the next stay or move, which shows whether a visit continues. */
    private static VisitFinder scanTimeline(LakeSnapshot snapshot, GeofenceArea area, long from, long to) {
        var finder = new VisitFinder(area);
        OffsetDateTime after = LifeScan.time(from == Long.MIN_VALUE ? from : from - 1);
        OffsetDateTime until = LifeScan.time(to);
        while (!after.isAfter(until)) {
            List<Row> page = snapshot.rows(VisitHistory.class, "timeline_page", after, until);
            if (page.isEmpty()) {
                break;
            }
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
            after = page.getLast().getOffsetDateTime("t_start");
        }
        return finder;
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
