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
        DEEP,
        REM,
        LIGHT,
        AWAKE,
        /** Sleep without a phase, or a whole session, which may include waking time. */
        ASLEEP,
        IN_BED;

        /** Its name in the API. */
        String code() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** The state for the title that the readers give a sleep record. */
        static State of(String title) {
            return switch (title.toLowerCase(Locale.ROOT)) {
                case "deep sleep" -> DEEP;
                case "rem sleep" -> REM;
                case "light sleep" -> LIGHT;
                case "awake", "restless", "sleep awake", "out of bed" -> AWAKE;
                case "in bed" -> IN_BED;
                default -> ASLEEP;
            };
        }
    }

    /**
     * A sleep record. Times are UTC milliseconds.
     *
     * @param awake waking time at unknown moments within it
     */
    record Span(long start, long end, State state, long awake) {
        Span(long start, long end, State state) {
            this(start, end, state, 0);
        }
    }

    /** The states that only a device with sleep phases reports. */
    static final List<State> PHASES = List.of(State.LIGHT, State.DEEP, State.REM, State.AWAKE);

    /**
     * A night or nap. Its spans are in order and do not overlap.
     *
     * @param awake see {@link Span}
     */
    record Night(long start, long end, List<Span> spans, long awake) {
        long millis(State state) {
            long placed = 0;
            for (Span span : spans) {
                placed += span.state() == state ? span.end() - span.start() : 0;
            }
            return placed + (state == State.AWAKE ? awake : 0) - (state == State.ASLEEP ? awake : 0);
        }

        long asleep() {
            return millis(State.DEEP) + millis(State.REM) + millis(State.LIGHT) + millis(State.ASLEEP);
        }

        /** Whether no sleep was recorded. */
        boolean isInBed() {
            return asleep() == 0;
        }

        /** The time that counts: asleep, or else in bed. */
        long counted() {
            return isInBed() ? millis(State.IN_BED) : asleep();
        }
    }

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
        nights.removeIf(night -> night.counted() == 0);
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
        List<Span> resolved = new ArrayList<>();
        long previous = 0;
        for (Edge edge : edges) {
            if (!open.isEmpty() && edge.time() > previous) {
                State state = open.keySet().iterator().next();
                boolean continues = !resolved.isEmpty()
                        && resolved.getLast().state() == state
                        && resolved.getLast().end() == previous;
                resolved.add(new Span(continues ? resolved.removeLast().start() : previous, edge.time(), state));
            }
            open.merge(edge.state(), edge.change(), Integer::sum);
            open.remove(edge.state(), 0);
            previous = edge.time();
        }
        boolean hasPhases = resolved.stream().anyMatch(span -> PHASES.contains(span.state()));
        long awake = hasPhases ? 0 : spans.stream().mapToLong(Span::awake).sum();
        return new Night(spans.getFirst().start(), end, resolved, awake);
    }
}
