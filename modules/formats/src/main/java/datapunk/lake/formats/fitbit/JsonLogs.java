package datapunk.lake.formats.fitbit;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.health.StatedValues;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Turns the sleep and exercise logs of JSON files into items. */
final class JsonLogs {
    private static final Map<String, Double> METRES =
            Map.of("kilometer", 1000.0, "mile", 1609.344, "meter", 1.0, "yard", 0.9144);
    private static final List<String> STAGE_LISTS = List.of("data", "shortData");
    private static final long MAX_MILLIS = 366 * Fix.DAY;

    private final FitbitTimes times;
    private final Sink sink;
    private final AttributesBuilder attributes = new AttributesBuilder();

    JsonLogs(FitbitTimes times, Sink sink) {
        this.times = times;
        this.sink = sink;
    }

    /** The time in a field, or {@link FitbitTimes#INVALID} after rejecting the element. */
    static long time(JsonElement element, JsonTree object, String field, Sink sink) {
        Optional<String> text = object.get(field).nonBlankText();
        long time = FitbitTimes.parse(text.orElse(""));
        if (time == FitbitTimes.INVALID) {
            String fragment = JsonTreeWriter.toText(object, JsonElement.MAX_FRAGMENT);
            sink.reject(text.isEmpty() ? "time-missing" : "time-invalid", field, element.position(), fragment);
        }
        return time;
    }

    /** Adds a night or nap, and its stages as its children. */
    void sleep(JsonElement element) {
        JsonTree log = element.tree();
        sink.count("sleep");
        long start = time(element, log, "startTime", sink);
        long end = start == FitbitTimes.INVALID ? start : time(element, log, "endTime", sink);
        if (end == FitbitTimes.INVALID) {
            return;
        }
        Span span = times.local(start, end, attributes);
        putAll(log.without("levels", "data").without("levels", "shortData"), Set.of("startTime", "endTime"));
        ItemRecord night = item(ObservationKind.SLEEP, element, span, "Sleep")
                .key("sleep", id(log))
                .build();
        sink.record(night);
        for (String list : STAGE_LISTS) {
            for (JsonTree stage : log.at("levels", list).items()) {
                sink.count("levels." + list);
                stage(element, stage, night.key());
            }
        }
    }

    private void stage(JsonElement element, JsonTree stage, String night) {
        long start = time(element, stage, "dateTime", sink);
        double millis = stage.get("seconds").number().orElse(-1) * 1000;
        String level = stage.get("level").nonBlankText().orElse("");
        if (start == FitbitTimes.INVALID) {
            return;
        }
        if (millis < 0 || millis > MAX_MILLIS || level.isEmpty()) {
            String fragment = JsonTreeWriter.toText(stage, JsonElement.MAX_FRAGMENT);
            sink.reject("value-invalid", level.isEmpty() ? "level" : "seconds", element.position(), fragment);
            return;
        }
        Span span = times.local(start, start + (long) millis, attributes);
        putAll(stage, Set.of("dateTime", "seconds"));
        sink.record(item(ObservationKind.SLEEP, element, span, SleepLevels.title(level))
                .key("stage", night, level, start)
                .parent(night)
                .build());
    }

    /** Adds a workout whose ascent is in units of so many metres. */
    void exercise(JsonElement element, double ascentUnit) {
        JsonTree log = element.tree();
        sink.count("exercise");
        long written = time(element, log, "startTime", sink);
        if (written == FitbitTimes.INVALID) {
            return;
        }
        var iso = new TimestampParser();
        boolean hasZone = iso.parse(log.get("startTime").text().orElse("")) && iso.hasZone();
        long start = hasZone ? written : times.utc(written);
        double millis = positive(log.firstOf("duration", "activeDuration"));
        String unit = log.get("distanceUnit").text().orElse("").toLowerCase(Locale.ROOT);
        StatedValues.put(
                attributes,
                "distanceMeters",
                Math.rint(positive(log.get("distance")) * METRES.getOrDefault(unit, Double.NaN) * 100) / 100);
        StatedValues.put(attributes, "energyKcal", positive(log.get("calories")));
        StatedValues.put(attributes, "movingSeconds", positive(log.get("activeDuration")) / 1000);
        StatedValues.put(
                attributes, "ascentMeters", Math.rint(positive(log.get("elevationGain")) * ascentUnit * 1000) / 1000);
        putAll(log, Set.of("startTime", "activityName"));
        Span span = millis <= MAX_MILLIS ? Span.between(start, start + (long) millis) : Span.at(start);
        sink.record(item(
                        ObservationKind.WORKOUT,
                        element,
                        span,
                        log.get("activityName").text().orElse(""))
                .key("exercise", id(log))
                .build());
    }

    private static double positive(JsonTree value) {
        double number = value.number().orElse(0);
        return number > 0 ? number : Double.NaN;
    }

    private static String id(JsonTree log) {
        JsonTree id = log.firstOf("logId", "startTime");
        return id.text().orElseGet(() -> JsonTreeWriter.toText(id));
    }

    private void putAll(JsonTree object, Set<String> without) {
        for (String name : new TreeSet<>(object.names())) {
            String json = JsonTreeWriter.toText(object.get(name));
            if (!without.contains(name) && !Set.of("null", "\"\"", "[]", "{}").contains(json)) {
                attributes.putJson(name, json);
            }
        }
    }

    private ItemRecord.Builder item(ObservationKind kind, JsonElement element, Span span, String title) {
        return ItemRecord.of(FitbitTimes.FEED, kind, element.position())
                .span(span)
                .title(title)
                .attributes(attributes.build());
    }
}
