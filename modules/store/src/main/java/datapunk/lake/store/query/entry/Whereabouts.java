package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.Period;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.Fix;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.entry.DayZones;
import datapunk.lake.timeline.entry.DayZones.Presence;
import io.vertx.sqlclient.Row;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The time zones that the user was in around a period: by stays, or on days without one by fixes. Loads on demand. */
final class Whereabouts {
    private static final long CONTEXT = 3 * Fix.DAY;

    private final RowSource source;
    private final Period period;
    private final ZoneId viewer;
    private final boolean usesPositions;
    private @Nullable DayZones stays;
    private @Nullable DayZones fixes;

    /** The viewer's zone applies on days about which nothing is known. */
    Whereabouts(LakeSnapshot snapshot, Period period, ZoneId viewer) {
        this(RowSource.of(snapshot), period, viewer);
    }

    Whereabouts(RowSource source, Period period, ZoneId viewer) {
        this(source, period, viewer, true);
    }

    private Whereabouts(RowSource source, Period period, ZoneId viewer, boolean usesPositions) {
        this.usesPositions = usesPositions;
        this.source = source;
        this.period = new Period(period.from() - CONTEXT, period.to() + CONTEXT);
        this.viewer = viewer;
    }

    /** Knows nothing, for a caller who must not learn where the user was. */
    static Whereabouts createUnknown(ZoneId viewer) {
        return new Whereabouts((_, _) -> List.of(), new Period(0, 0), viewer, false);
    }

    /** Loads the stays around each of some instants with one statement. */
    static Map<Long, Whereabouts> loadAround(LakeSnapshot snapshot, List<Long> instants, ZoneId viewer) {
        Map<Long, Whereabouts> all = new TreeMap<>();
        instants.forEach(instant ->
                all.put(instant, new Whereabouts(snapshot, new Period(instant, instant + 1), viewer)));
        if (!all.isEmpty()) {
            List<Row> rows = snapshot.rows(
                    "entry_stays_around",
                    all.keySet().toArray(Long[]::new),
                    all.values().stream()
                            .map(one -> ItemScan.time(one.period.from()))
                            .toArray(OffsetDateTime[]::new),
                    all.values().stream()
                            .map(one -> ItemScan.time(one.period.to()))
                            .toArray(OffsetDateTime[]::new));
            Map<Long, List<Row>> byInstant = rows.stream().collect(Collectors.groupingBy(row -> row.getLong(4)));
            all.forEach((instant, one) -> one.stays = one.readStays(byInstant.getOrDefault(instant, List.of())));
        }
        return all;
    }

    /** The zone of the request. */
    ZoneId viewer() {
        return viewer;
    }

    /** The instant of a wall-clock time that has no position. */
    long instant(long wallClock) {
        return WallClock.toInstant(wallClock, zoneOf(wallClock));
    }

    /** The zone of a record's wall-clock time. Its own position comes first, unless that must not show in the time. */
    ZoneId zoneOf(long wallClock, Details record) {
        return usesPositions ? record.zoneOfPoint().orElseGet(() -> zoneOf(wallClock)) : viewer;
    }

    /** The zone of a wall-clock time that has no position. */
    ZoneId zoneOf(long wallClock) {
        return knownZoneOf(wallClock).orElse(viewer);
    }

    /** The same, unless only the viewer's zone is left. */
    Optional<ZoneId> knownZoneOf(long wallClock) {
        return stays().ofWallClock(wallClock).or(() -> fixes().ofWallClock(wallClock));
    }

    /** The zone that the user was in at an instant, if it is known. */
    Optional<ZoneId> at(long instant) {
        return stays().at(instant).or(() -> fixes().at(instant));
    }

    private DayZones stays() {
        if (stays == null) {
            stays = readStays(source.rows("entry_stays", ItemScan.time(period.from()), ItemScan.time(period.to())));
        }
        return stays;
    }

    private DayZones readStays(List<Row> rows) {
        return new DayZones(rows.stream()
                .map(stay -> presence(
                        Math.max(stay.getLong(0), period.from()),
                        Math.min(stay.getLong(1), period.to()),
                        stay.getInteger(2),
                        stay.getInteger(3)))
                .toList());
    }

    private DayZones fixes() {
        if (fixes == null) {
            fixes = new DayZones(source.rows("entry_positions", period.firstDay(), period.endDay()).stream()
                    .map(row -> presence(row.getLong(0), row.getLong(0), row.getInteger(1), row.getInteger(2)))
                    .toList());
        }
        return fixes;
    }

    private static Presence presence(long start, long end, int lonE7, int latE7) {
        return new Presence(start, end, WallClock.zoneAt(lonE7 / 1e7, latE7 / 1e7));
    }
}
