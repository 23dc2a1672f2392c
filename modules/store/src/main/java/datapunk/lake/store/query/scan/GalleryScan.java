package datapunk.lake.store.query.scan;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Area;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.gallery.PhotoFilter;
import datapunk.lake.geo.Geodesy;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Fix;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.ways.PlaceId;
import io.vertx.sqlclient.Row;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the photos that pass a filter. It is the only reader of the table {@code photo}. */
public final class GalleryScan {
    /** Columns of a photo, see the table. */
    public static final int ID = 0;

    public static final int TIME = 1;
    public static final int FLOATING = 2;
    public static final int DAY = 3;
    public static final int ZONE = 4;
    public static final int TITLE = 5;
    /** The latitude follows. */
    public static final int LON = 6;

    public static final int INFERRED = 8;
    public static final int PLACE = 9;
    /** The stored time of the file; its ID, type, bytes, width, height, milliseconds and rotation follow. */
    public static final int FILE = 10;

    public static final int FAVOURITE = 18;
    /** The first column after the photo. */
    public static final int MORE = 19;

    private static final String COLUMNS = "p.id, p.t, p.floating, p.local_day, p.zone, p.title, p.lon, p.lat,"
            + " p.inferred, p.place, p.file_stored, p.file_id, p.type, p.bytes, p.width, p.height, p.millis,"
            + " p.rotated, p.favourite";
    /** A stored time is less than this from the photo's local time. */
    private static final long MARGIN = 2 * Fix.DAY;
    /** A photo with a position but no stay counts for a place within this distance, about 75 m; 1e-7 degrees. */
    private static final int PLACE_RADIUS = 7_000;

    private static final Instant LAST_TRANSITION = Instant.parse("2100-01-01T00:00:00Z");

    private final LakeSnapshot snapshot;
    private final PhotoFilter filter;
    private final List<@Nullable Object> parameters = new ArrayList<>();

    /** The photos of a snapshot; fault {@code place-unknown}. */
    public GalleryScan(LakeSnapshot snapshot, PhotoFilter filter) {
        this.snapshot = snapshot;
        this.filter = filter;
        addDays();
        addOffsets(ZoneId.of(filter.zone()).getRules());
        filter.box().ifPresentOrElse(this::addBox, this::addNone);
        filter.place().ifPresentOrElse(this::addPlace, this::addNone);
        parameters.add(filter.album().orElse(null));
        parameters.add(filter.onlyFavourites());
    }

    /** Whether the table has caught up with all media items. */
    public static boolean isCurrent(LakeSnapshot snapshot) {
        return snapshot.rows("gallery_behind").size() == 0;
    }

    /** A page of dated photos, or of undated ones if the filter allows no others. */
    public List<Row> page(boolean newestFirst, int skip, int limit) {
        String sql = isUndated()
                ? statement("gallery_undated")
                : Sql.of(GalleryScan.class, "gallery_page")
                        .formatted(
                                COLUMNS,
                                newestFirst ? "desc" : "asc",
                                newestFirst ? ">=" : "<=",
                                newestFirst ? "-" : "+");
        return rows(sql, skip, limit);
    }

    /** Each day with its number of photos, newest first; the last may be {@link Change#TIMELESS}. */
    public Map<Integer, Integer> days() {
        String name = filter.equals(PhotoFilter.all(filter.zone())) ? "gallery_all_days" : "gallery_days";
        NavigableMap<Integer, Integer> days = new TreeMap<>();
        for (Row row : rows(statement(name))) {
            ByteBuffer counts = ByteBuffer.wrap(LakeSnapshot.bytes(row, 0));
            while (counts.hasRemaining()) {
                days.merge(counts.getInt(), counts.getInt(), Integer::sum);
            }
        }
        return days.descendingMap();
    }

    /** Each day in the viewer's zone with its number of photos, videos and sound files. */
    public List<Row> viewerDays() {
        return rows(statement("gallery_viewer_days"));
    }

    /** Evenly spread photos, each followed by the number of all. */
    public List<Row> sample(int limit) {
        return rows(statement("gallery_sample"), limit);
    }

    /** A photo of each map cell of a level, followed by their number and their west, south, east and north. */
    public List<Row> clusters(int level, int limit) {
        return rows(statement("gallery_clusters"), 2 * (ZOrder.LEVEL - level), limit);
    }

    /** A photo of each album, followed by its folder, title, size, and first and last day. */
    public List<Row> albums() {
        return rows(statement("gallery_albums"));
    }

    /** The photo that has this item, followed by the folders of its albums; or no row. */
    public List<Row> single(ItemId id) {
        boolean isExact = id.time() > Long.MAX_VALUE - MARGIN || id.time() < Long.MIN_VALUE + MARGIN;
        long margin = isExact ? 0 : MARGIN;
        return rows(statement("gallery_single"), id.time(), id.item(), id.time() - margin, id.time() + margin);
    }

    private static String statement(String name) {
        return Sql.of(GalleryScan.class, name).formatted(COLUMNS);
    }

    private List<Row> rows(String sql, Object... more) {
        List<@Nullable Object> all = new ArrayList<>(parameters);
        Collections.addAll(all, more);
        return snapshot.beginText(Sql.of(GalleryScan.class, "gallery") + "\n" + sql, all.toArray())
                .get();
    }

    private boolean isUndated() {
        return filter.toDay() == PhotoFilter.FIRST_DAY;
    }

    private void addDays() {
        boolean hasUndated = filter.fromDay() == Change.TIMELESS;
        Collections.addAll(
                parameters,
                filter.fromDay(),
                filter.toDay(),
                isUndated() ? ItemId.NO_TIME : filter.fromDay() * Fix.DAY - MARGIN,
                hasUndated ? ItemId.NO_TIME : filter.toDay() * Fix.DAY + MARGIN);
    }

    /** The database knows other zone names than Java, so it gets the offsets themselves. */
    private void addOffsets(ZoneRules rules) {
        List<Long> times = new ArrayList<>();
        List<Long> offsets = new ArrayList<>();
        Instant start = Instant.EPOCH.minusSeconds(200L * 365 * 86_400);
        offsets.add(rules.getOffset(start).getTotalSeconds() * 1000L);
        for (ZoneOffsetTransition next = rules.nextTransition(start);
                next != null && next.getInstant().isBefore(LAST_TRANSITION);
                next = rules.nextTransition(next.getInstant())) {
            times.add(next.getInstant().toEpochMilli());
            offsets.add(next.getOffsetAfter().getTotalSeconds() * 1000L);
        }
        parameters.add(LakeSnapshot.longs(times));
        parameters.add(LakeSnapshot.longs(offsets));
    }

    private void addBox(Area.Box box) {
        double width = box.east() - box.west();
        Collections.addAll(
                parameters,
                (int) Math.round(box.south() * 1e7),
                (int) Math.round(box.north() * 1e7),
                Math.round(Geodesy.normalizeLongitude(box.west()) * 1e7),
                Math.round((width < 0 ? width + 360 : width) * 1e7));
    }

    private void addPlace(String id) {
        long cell = PlaceId.cell(id);
        Row place = snapshot.rows("gallery_place", Math.round(PlaceId.position(cell)[0] * 1e7)).stream()
                .filter(row -> PlaceId.cell(row.getInteger(0), row.getInteger(1)) == cell)
                .findFirst()
                .orElseThrow(() -> Fault.missing("place-unknown", "Place not found. List places with GET /api/places.")
                        .exception());
        int lat = place.getInteger(1);
        Collections.addAll(
                parameters,
                cell,
                place.getLong(0),
                lat,
                Math.round(PLACE_RADIUS / Math.cos(Math.toRadians(lat / 1e7))));
    }

    private void addNone() {
        parameters.addAll(Collections.nCopies(4, null));
    }
}
