package datapunk.lake.store.share;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.share.ShareContent;
import datapunk.lake.bus.store.share.SharedView;
import datapunk.lake.bus.store.share.SharedView.SharedDay;
import datapunk.lake.bus.store.share.SharedView.SharedPhoto;
import datapunk.lake.bus.store.share.SharedView.SharedRoute;
import datapunk.lake.bus.store.share.SharedView.SharedStay;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.privacy.RouteClipper;
import datapunk.lake.geo.privacy.RoutePoint;
import datapunk.lake.model.Locality;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.LifeScan;
import datapunk.lake.timeline.life.LocalDay;
import datapunk.lake.timeline.life.LocalDays;
import datapunk.lake.timeline.life.Localities;
import io.vertx.sqlclient.Row;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Builds the view of some days. Names, distances, time zones and bounds are all taken from what remains after clipping,
 * so none of them tells of a hidden part. For one use.
 */
final class DaysView {
    /** Stays of so many days before and after decide when a day begins and ends. */
    private static final int CONTEXT = 3;

    private static final String PLACE_NAME =
            "select p.name from place p where p.shard_key = s.shard_key and p.lon = s.lon and p.lat = s.lat";

    /** The lake's own label of a place tells of other days, as in "mostly Saturdays", so visitors get only a real name. */
    private static final String STAY_COLUMNS = "s.lon, s.lat, (" + PLACE_NAME + " and p.named), (" + PLACE_NAME + ")";

    private static final String MOVE_COLUMNS = "s.mode, s.metres, s.path, s.seconds";

    /** Routes with more points in all are thinned, so that a view fits into memory and onto a phone. */
    private static final int MAX_POINTS = 100_000;

    private final LakeSnapshot snapshot;
    private final RouteClipper clipper;
    private final ShareContent.Days content;
    /** Empty for a visitor, whose link lists its photos one by one. */
    private final Optional<LinkChoices> choices;

    private final Localities localities = new Localities(Gazetteer.load());
    private final Map<LocalDate, DayParts> shown = new TreeMap<>();
    private final ViewBounds bounds = new ViewBounds();
    /** The start and the end of each stay in a zone. */
    private final NavigableMap<Long, Long> hiddenTimes = new TreeMap<>();
    /** The same for each stay and each part of a move outside the zones. */
    private final NavigableMap<Long, Long> visibleTimes = new TreeMap<>();

    private int withheldRoutes;
    private int withheldPhotos;

    private record DayParts(List<SharedStay> stays, List<SharedRoute> routes, List<SharedPhoto> photos) {}

    DaysView(LakeSnapshot snapshot, RouteClipper clipper, ShareContent.Days content, Optional<LinkChoices> choices) {
        this.choices = choices;
        this.snapshot = snapshot;
        this.clipper = clipper;
        this.content = content;
    }

    SharedView build() {
        int first = (int) content.first().toEpochDay();
        int last = (int) content.last().toEpochDay();
        Period around = Period.days(first - CONTEXT, last + 1 + CONTEXT);
        List<LocalDay> days =
                LocalDays.of(LifeScan.stays(snapshot, around), LifeScan.moves(snapshot, around), localities).stream()
                        .filter(day -> !day.date().isBefore(content.first())
                                && !day.date().isAfter(content.last()))
                        .toList();
        if (!days.isEmpty()) {
            var period = new Period(days.getFirst().start(), days.getLast().end());
            int step = chooseStep(period);
            LifeScan.rows(snapshot, "stay", STAY_COLUMNS, period).forEachRemaining(row -> addStay(row, days));
            LifeScan.rows(snapshot, "move", MOVE_COLUMNS, period).forEachRemaining(row -> addMove(row, days, step));
        }
        if (content.photos().filter(List::isEmpty).isEmpty()) {
            UUID[] items =
                    content.photos().map(some -> some.toArray(UUID[]::new)).orElse(null);
            snapshot.rows(DaysView.class, "photos", first, last, items, choices.isPresent())
                    .forEach(this::addPhoto);
        }
        List<SharedDay> result = new ArrayList<>();
        shown.forEach((date, day) -> result.add(new SharedDay(date, day.stays(), day.routes(), day.photos())));
        var withheld = new SharedView.Withheld(hiddenTimes.size(), withheldRoutes, withheldPhotos);
        return new SharedView(
                result,
                Optional.empty(),
                Optional.empty(),
                bounds.toBox(),
                withheld,
                choices.map(LinkChoices::build).orElse(SharedView.Choices.NONE));
    }

    /** One of so many points of each route is shown. */
    private int chooseStep(Period period) {
        long points = snapshot.rows(
                        DaysView.class, "route_points", LifeScan.time(period.from()), LifeScan.time(period.to()))
                .iterator()
                .next()
                .getLong(0);
        return (int) Math.max(1, Math.ceilDiv(points, MAX_POINTS));
    }

    private void addStay(Row row, List<LocalDay> days) {
        long start = readMillis(row, LifeScan.START);
        long end = readMillis(row, LifeScan.END);
        int lon = row.getInteger(LifeScan.OWN);
        int lat = row.getInteger(LifeScan.OWN + 1);
        choices.ifPresent(all -> all.addPlace(lon, lat, Optional.ofNullable(row.getString(LifeScan.OWN + 3))));
        if (clipper.hides(lon / 1e7, lat / 1e7)) {
            hiddenTimes.put(start, end);
            return;
        }
        Locality locality = localities.at(lon, lat);
        String name = Objects.requireNonNullElseGet(row.getString(LifeScan.OWN + 2), () -> localities.area(lon, lat));
        visibleTimes.merge(start, end, Math::max);
        for (LocalDay day : selectOverlapping(days, start, end)) {
            bounds.add(lon / 1e7, lat / 1e7);
            partsOf(day.date())
                    .stays()
                    .add(new SharedStay(
                            Math.max(start, day.start()),
                            Math.min(end, day.end()),
                            locality.timeZone(),
                            lon / 1e7,
                            lat / 1e7,
                            name,
                            locality.town(),
                            locality.country()));
        }
    }

    /** The zones are removed first: a point interpolated at midnight could otherwise lie on a line to a hidden one. */
    private void addMove(Row row, List<LocalDay> days, int step) {
        long start = readMillis(row, LifeScan.START);
        long end = readMillis(row, LifeScan.END);
        List<RoutePoint> path = TimedPaths.read(
                row.getArrayOfIntegers(LifeScan.OWN + 2), row.getArrayOfIntegers(LifeScan.OWN + 3), start, end);
        List<List<RoutePoint>> parts = clipper.clip(path);
        boolean isWhole = parts.equals(List.of(path));
        if (!isWhole && path.size() > 1) {
            withheldRoutes++;
        }
        for (List<RoutePoint> part : parts) {
            // The stored distance includes the bends between points, but also whatever lies in a zone.
            double length = isWhole ? row.getInteger(LifeScan.OWN + 1) : TimedPaths.measure(part);
            visibleTimes.merge(part.getFirst().time(), part.getLast().time(), Math::max);
            // Thinning can draw a line across a zone that the route went around, so it is clipped again.
            for (List<RoutePoint> thinned : step == 1 ? List.of(part) : clipper.clip(TimedPaths.thin(part, step))) {
                for (LocalDay day : selectOverlapping(days, start, end)) {
                    List<RoutePoint> points = TimedPaths.cut(thinned, day.start(), day.end());
                    if (!points.isEmpty()) {
                        addRoute(
                                day,
                                row.getString(LifeScan.OWN),
                                length * TimedPaths.measureShare(points, part),
                                points);
                    }
                }
            }
        }
    }

    private void addRoute(LocalDay day, String mode, double metres, List<RoutePoint> points) {
        points.forEach(point -> bounds.add(point.lon(), point.lat()));
        String zone = findTimeZone(points.getFirst().lon(), points.getFirst().lat());
        partsOf(day.date()).routes().add(new SharedRoute(zone, mode, Math.round(metres), points));
    }

    /**
     * A camera can record the position of an earlier photo, so one from the time of a hidden stay is withheld. A
     * position that was inferred from the timeline is shown only if that part of the timeline is.
     */
    private void addPhoto(Row row) {
        long time = row.getLong("t");
        if (row.getInteger("lon") != null) {
            choices.ifPresent(
                    all -> all.offerSleepingPlacesAround(row.getInteger("lon") / 1e7, row.getInteger("lat") / 1e7));
        }
        if (row.getInteger("lon") == null
                || clipper.hides(row.getInteger("lon") / 1e7, row.getInteger("lat") / 1e7)
                || covers(hiddenTimes, time)
                || (row.getBoolean("inferred") && !covers(visibleTimes, time))) {
            withheldPhotos++;
            return;
        }
        double lon = row.getInteger("lon") / 1e7;
        double lat = row.getInteger("lat") / 1e7;
        boolean isRotated = row.getBoolean("rotated");
        var photo = new SharedPhoto(
                new ItemId(time, row.getUUID("id")),
                new ItemId(row.getLong("file_stored"), row.getUUID("file_id")),
                List.of(row.getArrayOfUUIDs("items")),
                findTimeZone(lon, lat),
                lon,
                lat,
                row.getInteger(isRotated ? "height" : "width"),
                row.getInteger(isRotated ? "width" : "height"));
        if (row.getBoolean("is_from_chat")) {
            choices.ifPresent(all -> all.addChatPhoto(photo));
            if (content.photos().isEmpty()) {
                return;
            }
        }
        bounds.add(lon, lat);
        partsOf(LocalDate.ofEpochDay(row.getInteger("day"))).photos().add(photo);
    }

    private static boolean covers(NavigableMap<Long, Long> periods, long time) {
        Map.Entry<Long, Long> before = periods.floorEntry(time);
        return before != null && time <= before.getValue();
    }

    private static List<LocalDay> selectOverlapping(List<LocalDay> days, long start, long end) {
        return days.stream()
                .filter(day -> day.start() < end && day.end() > start)
                .toList();
    }

    private String findTimeZone(double lon, double lat) {
        return localities
                .at((int) Math.round(lon * 1e7), (int) Math.round(lat * 1e7))
                .timeZone();
    }

    private DayParts partsOf(LocalDate date) {
        return shown.computeIfAbsent(date, _ -> new DayParts(new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
    }

    private static long readMillis(Row row, int column) {
        return row.getOffsetDateTime(column).toInstant().toEpochMilli();
    }
}
