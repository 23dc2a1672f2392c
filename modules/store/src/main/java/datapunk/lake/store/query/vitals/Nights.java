package datapunk.lake.store.query.vitals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Combines the sleep records of all sources into nights and naps, in which every moment counts once. */
final class Nights {
    /** A longer break starts a new night or nap, in milliseconds. */
    private static final long BREAK = 3_600_000;

    /** What a record says about its time. Where records overlap, the first constant wins. */
    enum State {
        /** Light, deep or REM sleep. */
        PHASE,
        AWAKE,
        /** Sleep without a phase, or a whole session, which may include waking time. */
        ASLEEP,
        IN_BED;

        /** The state for the title that the readers give a sleep record. */
        static State of(String title) {
            return switch (title.toLowerCase(Locale.ROOT)) {
                case "light sleep", "deep sleep", "rem sleep" -> PHASE;
                case "awake", "sleep awake", "out of bed" -> AWAKE;
                case "in bed" -> IN_BED;
                default -> ASLEEP;
            };
        }
    }

    /** A sleep record. Times are UTC milliseconds. */
    record Span(long start, long end, State state) {}

    /** A night or nap. With {@code isInBed}, no sleep was recorded and {@code millis} is time in bed. */
    record Night(long end, long millis, boolean isInBed) {}

    private record Edge(long time, State state, int change) {}

    private Nights() {}

    /** The nights of records that are ordered by start. */
    static List<Night> of(List<Span> spans) {
        List<Night> nights = new ArrayList<>();
        for (int first = 0, next = 0; first < spans.size(); first = next) {
            long end = spans.get(first).end();
            for (; next < spans.size() && spans.get(next).start() <= end + BREAK; next++) {
                end = Math.max(end, spans.get(next).end());
            }
            nights.add(night(spans.subList(first, next), end));
        }
        nights.removeIf(night -> night.millis() == 0);
        return nights;
    }

    private static Night night(List<Span> spans, long end) {
        List<Edge> edges = new ArrayList<>();
        for (Span span : spans) {
            edges.add(new Edge(span.start(), span.state(), 1));
            edges.add(new Edge(span.end(), span.state(), -1));
        }
        edges.sort(Comparator.comparingLong(Edge::time));
        Map<State, Integer> open = new EnumMap<>(State.class);
        Map<State, Long> millis = new EnumMap<>(State.class);
        long previous = 0;
        for (Edge edge : edges) {
            if (!open.isEmpty()) {
                millis.merge(open.keySet().iterator().next(), edge.time() - previous, Long::sum);
            }
            open.merge(edge.state(), edge.change(), Integer::sum);
            open.remove(edge.state(), 0);
            previous = edge.time();
        }
        long asleep = millis.getOrDefault(State.PHASE, 0L) + millis.getOrDefault(State.ASLEEP, 0L);
        return asleep > 0 ? new Night(end, asleep, false) : new Night(end, millis.getOrDefault(State.IN_BED, 0L), true);
    }
}
