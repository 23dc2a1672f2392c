package datapunk.lake.timeline.stay;

import datapunk.lake.timeline.track.Metres;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The spots of a person, found by position. */
final class SpotMap {
    /** Height and width of a cell, 1e-7 degrees: about 330 m. */
    private static final double CELL = 30_000;

    private static final long COLUMNS = 120_000;
    /** Runs that are nearer belong to one spot, metres. */
    static final double NEAR = 55;

    private static final double NEIGHBOURHOOD = 130;
    /** A run does not count for more, seconds: a long night is no better evidence than a short one. */
    private static final double LONGEST = 4 * 3600;
    /** Least time spent at a spot, seconds. */
    private static final double SHORTEST = 480;

    private final Map<Long, List<Spot>> cells = new HashMap<>();
    private final List<Spot> spots = new ArrayList<>();

    static SpotMap learn(List<Run> runs) {
        SpotMap all = new SpotMap();
        List<Run> longestFirst = new ArrayList<>(runs);
        longestFirst.sort(Comparator.comparingDouble((Run r) -> -Math.min(LONGEST, r.seconds()))
                .thenComparingLong(Run::start));
        for (Run run : longestFirst) {
            Spot spot = all.nearest(run.lon(), run.lat(), NEAR);
            if (spot == null) {
                spot = new Spot(run);
                all.add(spot);
            }
            spot.add(run, Math.min(LONGEST, run.seconds()));
        }
        SpotMap kept = new SpotMap();
        all.spots.stream().filter(s -> s.seconds() >= SHORTEST).forEach(kept::add);
        for (Spot spot : kept.spots) {
            int[] most = {spot.runs()};
            kept.within(spot.lon(), spot.lat(), NEIGHBOURHOOD, s -> most[0] = Math.max(most[0], s.runs()));
            spot.compare(most[0]);
        }
        return kept;
    }

    /** The spots that were visited, each moved to the mean of its visits. This map must not be used afterwards. */
    SpotMap refined(List<Visit> visits) {
        Map<Spot, List<Visit>> bySpot = new HashMap<>();
        visits.forEach(visit ->
                bySpot.computeIfAbsent(visit.spot(), _ -> new ArrayList<>()).add(visit));
        SpotMap refined = new SpotMap();
        for (Spot spot : spots) {
            List<Visit> own = bySpot.get(spot);
            if (own != null) {
                spot.refine(own);
                refined.add(spot);
            }
        }
        return refined;
    }

    /** All spots, in the order in which they were added. */
    List<Spot> spots() {
        return spots;
    }

    void add(Spot spot) {
        spots.add(spot);
        cells.computeIfAbsent(
                        cell(row(spot.lat()), Math.floorMod(column(spot.lon()), COLUMNS)), _ -> new ArrayList<>(2))
                .add(spot);
    }

    /** The nearest spot within a distance (metres) of a position in 1e-7 degrees. */
    @Nullable
    Spot nearest(double lon, double lat, double metres) {
        List<Spot> near = new ArrayList<>();
        within(lon, lat, metres, near::add);
        return near.stream()
                .min(Comparator.comparingDouble(s -> s.metresTo(lon, lat)))
                .orElse(null);
    }

    /** Gives all spots within a distance (metres) of a position in 1e-7 degrees to the consumer. */
    void within(double lon, double lat, double metres, Consumer<Spot> consumer) {
        double north = metres / Metres.PER_E7;
        double east = north / Math.max(0.02, Math.cos(Math.toRadians(lat / 1e7)));
        for (long row = row(lat - north); row <= row(lat + north); row++) {
            for (long column = column(lon - east); column <= column(lon + east); column++) {
                for (Spot spot : cells.getOrDefault(cell(row, Math.floorMod(column, COLUMNS)), List.of())) {
                    if (spot.metresTo(lon, lat) <= metres) {
                        consumer.accept(spot);
                    }
                }
            }
        }
    }

    private static long row(double lat) {
        return (long) Math.floor(lat / CELL);
    }

    private static long column(double lon) {
        return (long) Math.floor(lon / CELL);
    }

    private static long cell(long row, long column) {
        return row << 32 | column & 0xFFFFFFFFL;
    }
}
