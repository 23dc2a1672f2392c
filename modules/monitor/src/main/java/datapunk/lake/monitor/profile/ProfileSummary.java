package datapunk.lake.monitor.profile;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;

/**
 * Where a profile found the Java threads. Time in a library counts for the method of the lake that called it.
 *
 * @param methods the most frequent first
 */
public record ProfileSummary(int samples, List<Method> methods, Duration garbageCollection) {
    private static final String LAKE = "datapunk.lake.";
    private static final int MAX_METHODS = 15;

    /** A method with its number of samples. */
    public record Method(String name, int samples) {}

    /** Reads a recording. */
    public static ProfileSummary of(Path file) throws IOException {
        Map<String, Integer> counts = new HashMap<>();
        Duration pauses = Duration.ZERO;
        try (var recording = new RecordingFile(file)) {
            while (recording.hasMoreEvents()) {
                RecordedEvent event = recording.readEvent();
                String type = event.getEventType().getName();
                if (type.equals("jdk.ExecutionSample") && event.getStackTrace() != null) {
                    counts.merge(method(event.getStackTrace().getFrames()), 1, Integer::sum);
                } else if (type.equals("jdk.GCPhasePause")) {
                    pauses = pauses.plus(event.getDuration());
                }
            }
        }
        List<Method> methods = counts.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue()
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(MAX_METHODS)
                .map(count -> new Method(count.getKey(), count.getValue()))
                .toList();
        return new ProfileSummary(counts.values().stream().mapToInt(n -> n).sum(), methods, pauses);
    }

    private static String method(List<RecordedFrame> frames) {
        List<String> names = frames.stream()
                .map(frame -> frame.getMethod().getType().getName() + "."
                        + frame.getMethod().getName())
                .toList();
        return names.stream()
                .filter(name -> name.startsWith(LAKE))
                .map(name -> name.substring(LAKE.length()))
                .findFirst()
                .orElse(names.isEmpty() ? "unknown" : names.getFirst());
    }
}
