package datapunk.lake.store.query;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.geo.Geodesy;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.store.query.area.AreaFilter;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.row.Cursor;
import datapunk.lake.store.query.row.FixRowWriter;
import datapunk.lake.store.query.scan.BlockScan;
import datapunk.lake.store.query.scan.CandidateBlocks;
import datapunk.lake.store.query.scan.DayKey;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.StoredPart;
import datapunk.lake.store.query.scan.TimeOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Answers which fixes are nearest to a position. Searches growing circles until one holds enough fixes; nothing outside
 * that circle can be nearer.
 */
final class NearestAnswer {
    private static final int MAX_LIMIT = 1_000;
    private static final double FIRST_RADIUS = 500;
    private static final double GROWTH = 4;
    private static final Comparator<Found> NEARER = Comparator.comparingDouble(Found::metres)
            .thenComparingLong(f -> f.at().time())
            .thenComparingLong(f -> f.at().stream())
            .thenComparingInt(f -> f.at().lon())
            .thenComparingInt(f -> f.at().lat())
            .thenComparingInt(f -> f.at().fraction());

    private final LakeSnapshot snapshot;
    private final Question.Nearest question;

    private record Found(double metres, Cursor at, DayKey key) {}

    private NearestAnswer(LakeSnapshot snapshot, Question.Nearest question) {
        if (question.limit() < 1 || question.limit() > MAX_LIMIT) {
            throw Fault.user("limit-out-of-range", "Request 1 to 1000 nearest points.")
                    .exception();
        }
        this.snapshot = snapshot;
        this.question = question;
    }

    static Answer of(LakeSnapshot snapshot, Question.Nearest question) {
        return new NearestAnswer(snapshot, question).answer();
    }

    private Answer answer() {
        List<Found> nearest = search();
        Map<DayKey, FixTable> tables = readRows(nearest);
        return JsonAnswer.of(snapshot, out -> {
            var rows = new FixRowWriter(out);
            rows.begin("distance");
            for (Found found : nearest) {
                FixTable table = tables.getOrDefault(found.key(), new FixTable(0));
                int row = row(table, found);
                if (row >= 0) {
                    String source = snapshot.feeds().getOrDefault(found.key().stream(), "");
                    rows.row(table, row, source, Math.round(found.metres() * 1000));
                }
            }
            rows.end();
        });
    }

    /** All columns of these fixes, by day. */
    private Map<DayKey, FixTable> readRows(List<Found> nearest) {
        Map<DayKey, Set<Long>> times = new TreeMap<>();
        nearest.forEach(
                f -> times.computeIfAbsent(f.key(), _ -> new HashSet<>()).add(f.at().time()));
        Set<Cursor> wanted = nearest.stream().map(Found::at).collect(Collectors.toSet());
        List<StoredPart> parts = BlockScan.parts(snapshot, List.copyOf(times.keySet()), question.period()).stream()
                .filter(part ->
                        times.getOrDefault(part.key(), Set.of()).stream().anyMatch(part::mayHave))
                .toList();
        Map<DayKey, FixTable> tables = new HashMap<>();
        TimeOrder.each(snapshot, parts, Optional.empty(), (of, row) -> {
            if (wanted.remove(Cursor.of(of.key().stream(), of.table(), row))) {
                tables.computeIfAbsent(of.key(), _ -> new FixTable(0)).add(of.table(), row);
            }
            return !wanted.isEmpty();
        });
        return tables;
    }

    private static int row(FixTable table, Found found) {
        for (int row = 0; row < table.size(); row++) {
            if (table.time(row) == found.at().time()
                    && Cursor.of(found.key().stream(), table, row).equals(found.at())) {
                return row;
            }
        }
        return -1;
    }

    private List<Found> search() {
        Period period = question.period();
        if (period.from() >= period.to()) {
            return List.of();
        }
        for (double radius = FIRST_RADIUS; ; radius *= GROWTH) {
            double reach = Math.min(radius, Geodesy.FARTHEST_METRES);
            boolean all = reach >= Geodesy.FARTHEST_METRES;
            AreaFilter areaFilter =
                    all ? AreaFilter.EVERYWHERE : AreaFilter.around(question.lon(), question.lat(), reach);
            var candidates = new CandidateBlocks(snapshot, areaFilter, period);
            if (all || candidates.expected() >= question.limit()) {
                List<Found> found = read(candidates, reach);
                if (all || found.size() == question.limit()) {
                    return found;
                }
            }
        }
    }

    private List<Found> read(CandidateBlocks candidates, double reach) {
        var nearest = new Nearest(reach);
        BlockScan.keys(snapshot, candidates.all(), question.period(), nearest);
        return nearest.sorted();
    }

    /** Collects the nearest of all fixes that it visits. */
    private final class Nearest implements BlockScan.Visitor {
        private final PriorityQueue<Found> found = new PriorityQueue<>(NEARER.reversed());
        private double reach;
        private AreaFilter box;

        Nearest(double reach) {
            this.reach = reach;
            this.box = AreaFilter.around(question.lon(), question.lat(), reach);
        }

        @Override
        public void fix(DayKey of, long time, int lon, int lat, int fraction) {
            if (!box.has(lon / 1e7, lat / 1e7) || !question.period().contains(time)) {
                return;
            }
            double metres = Geodesy.distanceMetres(question.lon(), question.lat(), lon / 1e7, lat / 1e7);
            if (metres > reach) {
                return;
            }
            found.add(new Found(metres, new Cursor(time, of.stream(), lon, lat, fraction), of));
            if (found.size() > question.limit()) {
                found.poll();
                Found worst = found.peek();
                if (worst != null && worst.metres() < reach) {
                    reach = worst.metres();
                    box = AreaFilter.around(question.lon(), question.lat(), reach);
                }
            }
        }

        List<Found> sorted() {
            var sorted = new ArrayList<Found>(found);
            sorted.sort(NEARER);
            return sorted;
        }
    }
}
