package datapunk.lake.store.query.vitals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Chooses one version of each Fitbit night. An export has up to three, which differ in their stages: one in JSON, which
 * agrees with the app, and one in CSV for each of Google's algorithms.
 */
final class FitbitSleep {
    private static final String JSON = "fitbit";

    /** The JSON version comes first, then those with stages, then the longest. */
    private static final Comparator<Log> RANK = Comparator.comparing((Log log) -> !log.isJson)
            .thenComparing(log -> log.stages.isEmpty())
            .thenComparingLong(log -> log.start - log.end)
            .thenComparing(log -> log.id);

    private final Map<UUID, Log> logs = new HashMap<>();

    /** A night or nap. Start and end are instants; {@code offset} is added for the time on the user's clock. */
    private static final class Log {
        private final UUID id;
        private final boolean isJson;
        private final List<Nights.Span> stages = new ArrayList<>();
        private Optional<Nights.Span> whole = Optional.empty();
        private long start = Long.MAX_VALUE;
        private long end = Long.MIN_VALUE;
        private long offset;

        Log(UUID id, boolean isJson) {
            this.id = id;
            this.isJson = isJson;
        }

        /** The clock counts too, because a version without a zone may have been converted with the wrong one. */
        boolean overlaps(Log other) {
            long shift = other.offset - offset;
            return (start < other.end && other.start < end) || (start < other.end + shift && other.start + shift < end);
        }
    }

    /** Whether a feed is Fitbit's. */
    static boolean isFitbit(String feed) {
        return feed.startsWith(JSON);
    }

    /**
     * Adds a night or one of its stages.
     *
     * @param offset from UTC in milliseconds
     */
    void add(String feed, UUID night, boolean isStage, Nights.Span span, long offset) {
        Log log = logs.computeIfAbsent(night, _ -> new Log(night, feed.equals(JSON)));
        if (span.start() < log.start) {
            log.start = span.start();
            log.offset = offset;
        }
        log.end = Math.max(log.end, span.end());
        if (isStage) {
            log.stages.add(span);
        } else {
            log.whole = Optional.of(span);
        }
    }

    /** The records of the chosen versions. */
    List<Nights.Span> spans() {
        List<Log> chosen = new ArrayList<>();
        List<Nights.Span> spans = new ArrayList<>();
        for (Log log : logs.values().stream().sorted(RANK).toList()) {
            if (chosen.stream().noneMatch(log::overlaps)) {
                chosen.add(log);
                spans.addAll(log.stages.isEmpty() ? log.whole.stream().toList() : withoutShortWakes(log));
            }
        }
        return spans;
    }

    /** Fitbit lists short waking times on top of the stages that they interrupt. */
    private static List<Nights.Span> withoutShortWakes(Log log) {
        List<Nights.Span> awake = log.stages.stream()
                .filter(stage -> stage.state() == Nights.State.AWAKE)
                .toList();
        List<Nights.Span> spans = new ArrayList<>(awake);
        log.whole.ifPresent(whole -> spans.add(new Nights.Span(whole.start(), whole.end(), whole.state())));
        for (Nights.Span stage : log.stages) {
            long from = stage.start();
            for (Nights.Span wake : awake) {
                if (wake.start() < stage.end() && wake.end() > from) {
                    if (wake.start() > from) {
                        spans.add(new Nights.Span(from, wake.start(), stage.state()));
                    }
                    from = wake.end();
                }
            }
            if (from < stage.end()) {
                spans.add(new Nights.Span(from, stage.end(), stage.state()));
            }
        }
        return spans;
    }
}
