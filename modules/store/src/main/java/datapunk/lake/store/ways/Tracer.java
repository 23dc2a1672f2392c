package datapunk.lake.store.ways;

import datapunk.lake.geo.ZOrder;
import datapunk.lake.timeline.life.Journey;
import datapunk.lake.timeline.life.Life;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;

/** Makes traces of the moves and stays of a life. */
final class Tracer {
    /** Fixes that are further apart say less about the way between them, seconds. */
    private static final int THIN = 120;
    /** Nobody knows where somebody went in a longer silence, seconds. */
    private static final int SILENT = 900;

    /** At coarser details positions are at least so many units apart, half a pixel of a map with large pixels. */
    private static final int APART = 8;
    /** What is smaller at coarser details is a dot, units. */
    private static final int DOT = 16;

    private static final int HALF_WORLD = 1 << ZOrder.LEVEL - 1;

    private final Life life;
    private final Trace whole = new Trace();
    private final Trace thinned = new Trace();
    private final Map<Move, Journey> journeys = new IdentityHashMap<>();

    Tracer(Life life) {
        this.life = life;
        for (Journey journey : Journey.of(life.stays(), life.moves())) {
            journey.moves().forEach(move -> journeys.put(move, journey));
        }
    }

    /** Takes a move of the life. Its places are those that its journey leaves and reaches, never one beyond a gap. */
    void take(Move move) {
        Journey journey = Objects.requireNonNull(journeys.get(move));
        begin(move.mode().ordinal(), move.start(), move.start());
        whole.from = journey.from().map(Tracer::place).orElse(0L);
        whole.to = journey.to().map(Tracer::place).orElse(0L);
        int[] path = move.path().lonLats();
        int[] seconds = move.path().seconds();
        for (int i = 0; 2 * i + 1 < path.length; i++) {
            int silence = i == 0 || seconds.length <= i ? 0 : seconds[i] - seconds[i - 1];
            boolean isBreak = silence > SILENT && !isUnrecorded(move);
            add(path[2 * i], path[2 * i + 1], isBreak ? Trace.SILENT : silence > THIN ? Trace.THIN : Trace.KNOWN);
        }
    }

    /** Whether a move is known without points along it: a crossing, or one that a source or the user reports. */
    private static boolean isUnrecorded(Move move) {
        return move.mode() == TravelMode.FERRY || move.fixes() <= 1;
    }

    /** Takes a stay. */
    void take(Stay at) {
        begin(Trace.STAY, at.start(), at.end() - 1);
        whole.from = place(at);
        whole.to = whole.from;
        add(at.lon(), at.lat(), Trace.KNOWN);
    }

    private static long place(Stay at) {
        return PlaceId.cell(at.lon(), at.lat());
    }

    private void begin(int kind, long start, long end) {
        whole.clear();
        whole.kind = kind;
        whole.start = Math.floorDiv(start, 1000L);
        whole.day = day(start);
        whole.days = Math.max(0, day(end) - whole.day);
    }

    private int day(long moment) {
        return (int) life.dateOf(moment).toEpochDay();
    }

    private void add(int lon, int lat, byte gap) {
        int x = ZOrder.x(lon / 1e7);
        boolean crossesDateLine = whole.size > 0 && Math.abs(x - whole.x[whole.size - 1]) > HALF_WORLD;
        whole.add(x, ZOrder.y(lat / 1e7), crossesDateLine ? Trace.SILENT : gap);
    }

    /** What was taken, at a detail; without positions if nothing of it can be seen there. */
    Trace at(Detail detail) {
        int shift = ZOrder.LEVEL - detail.level();
        boolean isFinest = detail.equals(Detail.FINEST);
        thinned.clear();
        thinned.kind = whole.kind;
        thinned.start = whole.start;
        thinned.day = whole.day;
        thinned.days = whole.days;
        thinned.from = whole.from;
        thinned.to = whole.to;
        byte gap = Trace.KNOWN;
        int farthest = 0;
        for (int i = 0; i < whole.size; i++) {
            int x = whole.x[i] >> shift;
            int y = whole.y[i] >> shift;
            gap = (byte) Math.max(gap, whole.gap[i]);
            boolean isEdge = i == 0 || i == whole.size - 1 || gap == Trace.SILENT || whole.gap[i + 1] == Trace.SILENT;
            int last = thinned.size - 1;
            if (isFinest || isEdge || Math.max(Math.abs(x - thinned.x[last]), Math.abs(y - thinned.y[last])) >= APART) {
                thinned.add(x, y, gap);
                gap = Trace.KNOWN;
                farthest = Math.max(farthest, Math.max(Math.abs(x - thinned.x[0]), Math.abs(y - thinned.y[0])));
            }
        }
        if (!isFinest && !thinned.isStay() && farthest < DOT) {
            thinned.clear();
        }
        return thinned;
    }

    /** Where a plane took off and landed. */
    Trace ends() {
        Trace ends = at(Detail.FINEST);
        if (ends.size > 1) {
            ends.x[1] = ends.x[ends.size - 1];
            ends.y[1] = ends.y[ends.size - 1];
            ends.gap[1] = Trace.KNOWN;
            ends.size = 2;
        }
        return ends;
    }
}
