package datapunk.lake.store.query.ways;

import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Fix;
import datapunk.lake.store.query.KnownLake;
import datapunk.lake.store.ways.Detail;
import datapunk.lake.store.ways.TestTraces;
import datapunk.lake.store.ways.Traffic;
import datapunk.lake.testkit.TileFeatures;
import datapunk.lake.testkit.TileFeatures.Feature;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.Path;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Journeys in a made-up town, and the tiles that show them. Positions are metres to the east and to the south of a corner
 * of four tiles of zoom 14 in Utrecht.
 */
final class MadeUpLife {
    static final int ZOOM = 14;
    static final int X = 8425;
    static final int Y = 5405;

    private static final double LON = ZOrder.lon(X, ZOOM);
    private static final double LAT = ZOrder.lat(Y, ZOOM);
    private static final double METRES = 111_195;
    private static final long START = 1_550_000_000_000L / Fix.DAY * Fix.DAY;

    private final Random noise = new Random(7);
    final NetCache nets = new NetCache();
    int packsRead;

    private final List<Stay> stays = new ArrayList<>();
    private final List<Move> moves = new ArrayList<>();
    private long now = START;

    /** Somebody begins at home, in the north-west of everything. */
    MadeUpLife() {
        stay(-2000, -2000, 8);
    }

    private static int lon(double east) {
        return (int) Math.round((LON + east / METRES / Math.cos(Math.toRadians(LAT))) * 1e7);
    }

    private static int lat(double south) {
        return (int) Math.round((LAT - south / METRES) * 1e7);
    }

    /** A stay of some hours. */
    void stay(double east, double south, int hours) {
        long end = now + hours * 3_600_000L;
        stays.add(new Stay(now, end, lon(east), lat(south), 1));
        now = end;
    }

    /** A stay somewhere else, degrees. */
    void stayAt(double lon, double lat, int hours) {
        long end = now + hours * 3_600_000L;
        stays.add(new Stay(now, end, (int) (lon * 1e7), (int) (lat * 1e7), 1));
        now = end;
    }

    /**
     * A journey along a line of corners, east, south, east, south …
     *
     * @param apart how far apart its fixes are, metres
     * @param seconds between two fixes
     * @param error deviation of a fix, metres
     */
    void go(TravelMode mode, double apart, int seconds, double error, double... corners) {
        List<Integer> path = new ArrayList<>();
        double rest = noise.nextDouble() * apart;
        for (int i = 2; i < corners.length; i += 2) {
            double right = corners[i] - corners[i - 2];
            double down = corners[i + 1] - corners[i - 1];
            double length = Math.hypot(right, down);
            for (; rest < length; rest += apart) {
                path.add(lon(corners[i - 2] + right * rest / length + noise.nextGaussian() * error));
                path.add(lat(corners[i - 1] + down * rest / length + noise.nextGaussian() * error));
            }
            rest -= length;
        }
        move(mode, path.stream().mapToInt(i -> i).toArray(), seconds);
    }

    /** A flight, degrees. */
    void fly(double... lonLats) {
        int[] path = new int[lonLats.length];
        for (int i = 0; i < path.length; i++) {
            path[i] = (int) Math.round(lonLats[i] * 1e7);
        }
        move(TravelMode.PLANE, path, 3600);
    }

    private void move(TravelMode mode, int[] path, int seconds) {
        int[] times = new int[path.length / 2];
        for (int i = 0; i < times.length; i++) {
            times[i] = i * seconds;
        }
        long end = now + 1000L * seconds * times.length;
        moves.add(new Move(now, end, mode, 0, times.length, false, Path.of(path).at(times)));
        now = end;
    }

    /** Lets the time pass until midnight. */
    void sleep() {
        now = (now / Fix.DAY + 1) * Fix.DAY;
    }

    long now() {
        return now;
    }

    /** A tile with everything. */
    byte[] tile(int z, int x, int y) {
        return tile(z, x, y, Selection.ALL);
    }

    byte[] tile(int z, int x, int y, Selection selection) {
        var hues = new Hues(List.of(
                new Hues.Town(5.1, 52.1, 1_000_000, () -> 3),
                new Hues.Town(-9.1, 38.7, 1000, () -> 5),
                new Hues.Town(6, 52.1, 10, () -> 8)));
        var tile = new WaysTile(z, x, y, hues);
        var journeys = new Journeys();
        Map<Traffic, NetCache.Loan> loans = new EnumMap<>(Traffic.class);
        for (Traffic traffic : List.of(Traffic.STREET, Traffic.RAIL)) {
            loans.put(traffic, borrow(nets, traffic, z, x, y));
            loans.get(traffic).briefs().forEach(pack -> journeys.add(traffic, pack));
        }
        journeys.sort();
        tile.draw(journeys, selection, traffic -> loans.get(traffic).findOrBuildNet());
        loans.values().forEach(NetCache.Loan::giveBack);
        var flights = new Flights(hues);
        var planes = new Journeys();
        planes.add(Traffic.AIR, TestTraces.pack(Traffic.AIR, Detail.FINEST, stays, moves));
        planes.each(Traffic.AIR, trace -> flights.add(trace, selection.has(trace)));
        tile.draw(flights);
        return tile.bytes();
    }

    NetCache.Loan borrow(NetCache cache, Traffic traffic, int z, int x, int y) {
        Sheet sheet = Sheet.of(traffic, z, x, y);
        var cell = new CellCache.Cell(KnownLake.OWNER, traffic, sheet.detail(), 1, stays.size() + " " + moves.size());
        return cache.borrow(new NetCache.Key(KnownLake.OWNER, sheet, traffic, List.of(cell)), () -> {
            packsRead++;
            return List.of(new BoundedPack(pack(traffic, sheet)));
        });
    }

    byte[] pack(Traffic traffic, Sheet sheet) {
        return TestTraces.pack(traffic, sheet.detail(), stays, moves);
    }

    /** Where a line crosses another one that goes from north to south. @param metres from the north @param n journeys */
    record Crossing(double metres, long n) {}

    /** The ways that cross a line from north to south through the tile below and right of the corner. */
    List<Crossing> crossings(double east) {
        double unit = metresOfUnit();
        return crossings(TileFeatures.read(tile(ZOOM, X, Y), "ways"), east / unit).stream()
                .map(c -> new Crossing(c.metres * unit, c.n))
                .toList();
    }

    static double metresOfUnit() {
        return 40_075_016.7 / (1 << ZOOM) / 4096 * Math.cos(Math.toRadians(LAT));
    }

    /** The ways that cross a column, from north to south; all in units of the tile. */
    static List<Crossing> crossings(List<Feature> ways, double column) {
        List<Crossing> found = new ArrayList<>();
        for (Feature way : ways) {
            for (List<int[]> part : way.parts()) {
                for (int i = 1; i < part.size(); i++) {
                    double before = part.get(i - 1)[0] - column;
                    double after = part.get(i)[0] - column;
                    if (before <= 0 != after <= 0) {
                        double share = before / (before - after);
                        double row = part.get(i - 1)[1] + (part.get(i)[1] - part.get(i - 1)[1]) * share;
                        found.add(new Crossing(row, way.number("n")));
                    }
                }
            }
        }
        found.sort((a, b) -> Double.compare(a.metres, b.metres));
        return found;
    }
}
