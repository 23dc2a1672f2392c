package datapunk.lake.bench.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The checker: compares what clients were told with what the database holds. */
record History(List<Attempt> attempts) {
    /** A shorter pause long after a fault is noise, and not an outage that lasted until then. */
    private static final Duration OUTAGE = Duration.ofSeconds(2);

    History {
        attempts = List.copyOf(attempts);
    }

    /** The points that were acknowledged at least once. */
    Set<Long> acknowledged() {
        return points(Attempt::isAcknowledgedWrite);
    }

    /**
     * The acknowledged points that are missing.
     *
     * @param stored the number of copies of each point
     */
    long lost(Map<Long, Long> stored) {
        return acknowledged().stream()
                .filter(point -> !stored.containsKey(point))
                .count();
    }

    /** The surplus copies of points that were sent, acknowledged or not. */
    long duplicated(Map<Long, Long> stored) {
        return points(attempt -> attempt.kind() != Attempt.Kind.READ).stream()
                .mapToLong(point -> stored.getOrDefault(point, 1L) - 1)
                .sum();
    }

    /** The writes that began and were acknowledged within a period. */
    long acknowledgedBetween(Instant from, Instant to) {
        return attempts.stream()
                .filter(attempt -> attempt.isAcknowledgedWrite()
                        && attempt.begun().isAfter(from)
                        && attempt.ended().isBefore(to))
                .count();
    }

    /** The seconds from a fault to the end of the longest pause in acknowledgements, for the slowest host. */
    double secondsUntilWritable(Instant fault) {
        return attempts.stream()
                .map(Attempt::host)
                .distinct()
                .mapToDouble(host -> Poll.seconds(fault, endOfLongestPause(host, fault)))
                .max()
                .orElseThrow();
    }

    private Instant endOfLongestPause(String host, Instant fault) {
        List<Instant> times = attempts.stream()
                .filter(attempt ->
                        attempt.isAcknowledgedWrite() && attempt.host().equals(host))
                .map(Attempt::ended)
                .filter(fault::isBefore)
                .sorted()
                .toList();
        if (times.isEmpty()) {
            throw new IllegalStateException("Host " + host + " acknowledged nothing after the fault.");
        }
        Instant previous = fault;
        Instant end = fault;
        Duration longest = Duration.ZERO;
        for (Instant time : times) {
            if (Duration.between(previous, time).compareTo(longest) > 0) {
                longest = Duration.between(previous, time);
                end = time;
            }
            previous = time;
        }
        return longest.compareTo(OUTAGE) < 0 ? fault.plus(longest) : end;
    }

    /**
     * Whether a recovery is exact: it has every point that was acknowledged before its target time, and none that was
     * first sent after it. There must be points of both kinds.
     */
    boolean isExactAt(Instant target, Map<Long, Long> stored) {
        Set<Long> required = points(
                attempt -> attempt.isAcknowledgedWrite() && attempt.ended().isBefore(target));
        Set<Long> forbidden = new HashSet<>(acknowledged());
        forbidden.removeAll(points(attempt -> !attempt.begun().isAfter(target)));
        return !required.isEmpty()
                && !forbidden.isEmpty()
                && stored.keySet().containsAll(required)
                && forbidden.stream().noneMatch(stored::containsKey)
                && duplicated(stored) == 0;
    }

    /** The part that meets a condition. */
    History only(Predicate<Attempt> condition) {
        return new History(attempts.stream().filter(condition).toList());
    }

    /** The duration of the slowest attempt; 0 if there is none. */
    double slowestSeconds() {
        return attempts.stream().mapToDouble(Attempt::seconds).max().orElse(0);
    }

    private Set<Long> points(Predicate<Attempt> condition) {
        return attempts.stream().filter(condition).map(Attempt::point).collect(Collectors.toSet());
    }
}
