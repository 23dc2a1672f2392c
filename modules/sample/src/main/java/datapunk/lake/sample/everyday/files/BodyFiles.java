package datapunk.lake.sample.everyday.files;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** The merged data points of Google Fit, with one file for each type. */
public final class BodyFiles {
    private static final long NANOS = 1_000_000_000;

    private BodyFiles() {}

    /** Writes a file for each type that has points. */
    public static void write(List<BodyPoint> points, ThingFiles.Files files) throws IOException {
        for (BodyPoint.Type type : BodyPoint.Type.values()) {
            String rows = points.stream()
                    .filter(point -> point.type() == type)
                    .map(BodyFiles::format)
                    .collect(Collectors.joining(",\n"));
            if (!rows.isEmpty()) {
                String source = "derived:" + name(type) + ":com.google.android.gms:merged";
                files.put(
                        "Takeout/Fit/All Data/" + source.replace(':', '_') + ".json",
                        "{\"Data Source\":\"" + source + "\",\"Data Points\":[\n" + rows + "]}\n");
            }
        }
    }

    private static String format(BodyPoint point) {
        boolean isWhole = point.type() == BodyPoint.Type.STEPS || point.type() == BodyPoint.Type.SLEEP;
        String value = isWhole ? "\"intVal\":" + Math.round(point.value()) : "\"fpVal\":" + point.value();
        return "{\"fitValue\":[{\"value\":{" + value + "}}],\"dataTypeName\":\"" + name(point.type())
                + "\",\"startTimeNanos\":" + (point.start() * NANOS) + ",\"endTimeNanos\":" + (point.end() * NANOS)
                + "}";
    }

    private static String name(BodyPoint.Type type) {
        return switch (type) {
            case STEPS -> "com.google.step_count.delta";
            case HEART_RATE -> "com.google.heart_rate.bpm";
            case WEIGHT -> "com.google.weight";
            case SLEEP -> "com.google.sleep.segment";
        };
    }
}
