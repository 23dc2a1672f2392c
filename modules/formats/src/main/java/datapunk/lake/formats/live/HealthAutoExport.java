package datapunk.lake.formats.live;

import datapunk.lake.formats.applehealth.AppleUnit;
import datapunk.lake.formats.health.SleepPhase;
import datapunk.lake.formats.health.StatedValues;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.SpeedUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the JSON of Health Auto Export for iPhone, in export versions 1 and 2. */
final class HealthAutoExport {
    private static final Map<String, ObservationKind> KINDS = Map.ofEntries(
            Map.entry("step_count", ObservationKind.STEPS),
            Map.entry("walking_running_distance", ObservationKind.DISTANCE),
            Map.entry("cycling_distance", ObservationKind.DISTANCE),
            Map.entry("swimming_distance", ObservationKind.DISTANCE),
            Map.entry("wheelchair_distance", ObservationKind.DISTANCE),
            Map.entry("flights_climbed", ObservationKind.FLOORS),
            Map.entry("active_energy", ObservationKind.ACTIVE_ENERGY),
            Map.entry("basal_energy_burned", ObservationKind.RESTING_ENERGY),
            Map.entry("heart_rate", ObservationKind.HEART_RATE),
            Map.entry("resting_heart_rate", ObservationKind.RESTING_HEART_RATE),
            Map.entry("heart_rate_variability", ObservationKind.HEART_RATE_VARIABILITY),
            Map.entry("cycling_cadence", ObservationKind.CADENCE),
            Map.entry("walking_speed", ObservationKind.SPEED),
            Map.entry("running_speed", ObservationKind.SPEED),
            Map.entry("cycling_speed", ObservationKind.SPEED),
            Map.entry("running_power", ObservationKind.POWER),
            Map.entry("cycling_power", ObservationKind.POWER),
            Map.entry("weight_body_mass", ObservationKind.WEIGHT),
            Map.entry("height", ObservationKind.HEIGHT),
            Map.entry("body_fat_percentage", ObservationKind.BODY_FAT),
            Map.entry("body_temperature", ObservationKind.BODY_TEMPERATURE),
            Map.entry("blood_oxygen_saturation", ObservationKind.BLOOD_OXYGEN),
            Map.entry("blood_pressure", ObservationKind.SYSTOLIC_PRESSURE),
            Map.entry("blood_glucose", ObservationKind.BLOOD_GLUCOSE),
            Map.entry("respiratory_rate", ObservationKind.RESPIRATION));

    /** The metrics by the names that they have within a workout. */
    private static final Map<String, String> WORKOUT_SERIES = Map.ofEntries(
            Map.entry("heartRateData", "heart_rate"),
            Map.entry("heartRateRecovery", "heart_rate"),
            Map.entry("stepCount", "step_count"),
            Map.entry("activeEnergy", "active_energy"),
            Map.entry("basalEnergy", "basal_energy_burned"),
            Map.entry("walkingAndRunningDistance", "walking_running_distance"),
            Map.entry("cyclingDistance", "cycling_distance"),
            Map.entry("swimDistance", "swimming_distance"),
            Map.entry("cyclingCadence", "cycling_cadence"),
            Map.entry("cyclingPower", "cycling_power"),
            Map.entry("cyclingSpeed", "cycling_speed"));

    /** The app names the phases in the language of the phone. */
    private static final Map<String, SleepPhase> PHASES = Map.ofEntries(
            Map.entry("in bed", SleepPhase.IN_BED),
            Map.entry("inbed", SleepPhase.IN_BED),
            Map.entry("im bett", SleepPhase.IN_BED),
            Map.entry("awake", SleepPhase.AWAKE),
            Map.entry("wach", SleepPhase.AWAKE),
            Map.entry("asleep", SleepPhase.ASLEEP),
            Map.entry("unspecified", SleepPhase.ASLEEP),
            Map.entry("schlafend", SleepPhase.ASLEEP),
            Map.entry("core", SleepPhase.LIGHT),
            Map.entry("kern", SleepPhase.LIGHT),
            Map.entry("deep", SleepPhase.DEEP),
            Map.entry("tief", SleepPhase.DEEP),
            Map.entry("rem", SleepPhase.REM));

    /** The units that Apple's own export spells differently. */
    private static final Map<String, String> UNITS =
            Map.of("bpm", "count/min", "rpm", "count/min", "steps", "count", "kmph", "km/h", "lbs", "lb");

    /** The interval of a count, of which the app sends only the start. */
    private enum Grouping {
        DAYS(" 00:00:00 ", 86_400_000),
        HOURS(":00:00 ", 3_600_000),
        MINUTES(":00 ", 60_000),
        SECONDS("", 0);

        private final String clock;
        private final long millis;

        Grouping(String clock, long millis) {
            this.clock = clock;
            this.millis = millis;
        }
    }

    private final Elements elements;
    private final String statedGrouping;

    HealthAutoExport(Elements elements) {
        this.elements = elements;
        this.statedGrouping = elements.message()
                .parameters()
                .getOrDefault(Message.GROUPING, "")
                .toUpperCase(Locale.ROOT);
    }

    /** Reads one entry of a list such as {@code metrics} or {@code symptoms}. */
    void read(String list, JsonTree entry) {
        switch (list) {
            case "metrics" -> readMetric(entry);
            case "workouts" -> readWorkout(entry);
            default -> {
                var record = new HealthRecord(entry, "", elements);
                record.emitItem(
                        ObservationKind.MEASURE,
                        entry.firstOf("name", "displayText").nonBlankText().orElse(StatedValues.words(list)),
                        record.takeSpan(0));
            }
        }
    }

    private void readMetric(JsonTree metric) {
        String name = metric.get("name").nonBlankText().orElse("");
        if (name.isEmpty() || !metric.names().contains("data")) {
            elements.rejectNext("value-missing", name.isEmpty() ? "name" : "data", Elements.fragment(metric));
            return;
        }
        if (Stream.of("WEEK", "MONTH", "YEAR").anyMatch(statedGrouping::startsWith)) {
            elements.rejectNext("interval-too-long", Message.GROUPING, Elements.fragment(metric));
            return;
        }
        List<JsonTree> samples = HealthRecord.list(metric.get("data"));
        Grouping grouping = findGrouping(samples);
        for (JsonTree sample : samples) {
            if (name.equals("sleep_analysis")) {
                readSleep(sample, metric.get("units"));
            } else {
                // A total covers all devices, and its list of them changes while it grows.
                String sender = grouping == Grouping.SECONDS
                        ? sample.get("source").nonBlankText().orElse("")
                        : grouping.name().toLowerCase(Locale.ROOT);
                // A day's distance on foot does not replace that by bicycle.
                readSample(
                        name,
                        sample,
                        metric.get("units"),
                        name.endsWith("_distance") ? name + " " + sender : sender,
                        grouping);
            }
        }
    }

    /** Returns the longest interval at whose start all samples lie, but none longer than the app states. */
    private Grouping findGrouping(List<JsonTree> samples) {
        List<String> times = samples.stream()
                .map(sample -> HealthRecord.normaliseTime(sample.get("date")))
                .filter(time -> ParsedTimestamp.parse(time).isPresent())
                .toList();
        long longest = Stream.of(Grouping.values())
                .filter(grouping -> grouping.name().equals(statedGrouping))
                .findAny()
                .orElse(Grouping.DAYS)
                .millis;
        return Stream.of(Grouping.values())
                .filter(grouping -> !times.isEmpty() && grouping.millis <= longest)
                .filter(grouping -> times.stream().allMatch(time -> time.contains(grouping.clock)))
                .findFirst()
                .orElse(Grouping.SECONDS);
    }

    private void readSample(String metric, JsonTree sample, JsonTree units, String sender, Grouping grouping) {
        var record = new HealthRecord(sample, sender, elements);
        ObservationKind kind = KINDS.get(metric);
        if (kind == null) {
            if (!sample.get("value").isPresent()) {
                record.put("value", sample.get("qty"));
            }
            record.put("unit", units);
            record.emitItem(ObservationKind.MEASURE, StatedValues.words(metric), record.takeSpan(0));
            return;
        }
        Span span = record.takeSpan(kind.isCounter() ? grouping.millis : 0);
        AppleUnit unit = findUnit(units);
        // Version 1 gives the heart rate of a workout the unit "count".
        if (!unit.name().equals(kind.unit())
                && !(kind == ObservationKind.HEART_RATE && unit.name().equals("1"))) {
            record.reject("unit-unknown", "units");
        }
        double value = unit.convert(record.takeNumber("qty", "Avg", "systolic"));
        if (kind == ObservationKind.SYSTOLIC_PRESSURE) {
            record.emitMeasurement(
                    ObservationKind.DIASTOLIC_PRESSURE, span, unit.convert(record.takeNumber("diastolic")));
        }
        record.emitMeasurement(kind, span, value);
    }

    private static AppleUnit findUnit(JsonTree units) {
        String name = units.text().orElse("");
        return AppleUnit.of(UNITS.getOrDefault(name, name));
    }

    private void readSleep(JsonTree sample, JsonTree units) {
        var record = new HealthRecord(sample, "", elements);
        if (!sample.get("value").isPresent()) {
            readNight(record, sample, units);
            return;
        }
        SleepPhase phase = PHASES.get(sample.get("value").text().orElse("").toLowerCase(Locale.ROOT));
        if (phase == null) {
            record.reject("kind-unknown", "value");
        } else {
            record.emitItem(ObservationKind.SLEEP, phase.title(), record.takeSpan(0));
        }
    }

    /** Reads the summary of a night, which says how long the user slept but not when they were awake. */
    private static void readNight(HealthRecord record, JsonTree night, JsonTree units) {
        if (!units.text().orElse("").equals("hr")) {
            record.reject("unit-unknown", "units");
        }
        double inPhases = Stream.of("core", "deep", "rem")
                .mapToDouble(phase -> night.get(phase).number().orElse(0))
                .sum();
        double hours = Math.max(
                inPhases, night.firstOf("totalSleep", "asleep").number().orElse(0));
        if (hours > 0) {
            record.put("minutesAsleep", Fields.node(Math.rint(hours * 3600) / 60));
            record.emitItem(
                    ObservationKind.SLEEP,
                    SleepPhase.ASLEEP.title(),
                    Span.between(record.takeTime("sleepStart"), record.takeTime("sleepEnd")));
        } else {
            record.emitItem(
                    ObservationKind.SLEEP,
                    SleepPhase.IN_BED.title(),
                    Span.between(record.takeTime("inBedStart", "sleepStart"), record.takeTime("inBedEnd", "sleepEnd")));
        }
    }

    private void readWorkout(JsonTree workout) {
        List<String> series = workout.names().stream()
                .filter(name -> workout.get(name).items().stream()
                        .anyMatch(sample ->
                                sample.firstOf("date", "timestamp", "start").isPresent()))
                .toList();
        var record = new HealthRecord(workout.without(Set.copyOf(series)), "", elements);
        record.put("movingSeconds", workout.get("duration"));
        record.put("distanceMeters", convert(workout.get("distance"), "m"));
        record.put("energyKcal", convert(workout.firstOf("activeEnergyBurned", "activeEnergy"), "kcal"));
        record.put("ascentMeters", convert(workout.firstOf("elevationUp", "elevation"), "m"));
        record.put("averageHeartRate", workout.at("avgHeartRate", "qty"));
        record.emitItem(
                ObservationKind.WORKOUT, workout.get("name").nonBlankText().orElse("Workout"), record.takeSpan(0));
        for (String name : series) {
            for (JsonTree sample : workout.get(name).items()) {
                if (name.equals("route")) {
                    readPoint(sample);
                } else {
                    readSample(
                            WORKOUT_SERIES.getOrDefault(name, name),
                            sample,
                            sample.get("units"),
                            "workouts",
                            Grouping.SECONDS);
                }
            }
        }
    }

    private static JsonTree convert(JsonTree quantity, String wanted) {
        AppleUnit unit = findUnit(quantity.get("units"));
        double value = quantity.firstOf("qty", "ascent").number().orElse(Double.NaN);
        return Fields.node(unit.name().equals(wanted) ? unit.convert(value) : Double.NaN);
    }

    private void readPoint(JsonTree location) {
        var fields = new Fields(location);
        fields.put("timestamp", new JsonTree.TextNode(HealthRecord.normaliseTime(fields.take("timestamp"))));
        fields.put("accuracy", fields.take("horizontalAccuracy"));
        var point = new StatedPoint(fields, elements);
        point.requireTime();
        point.emit(SpeedUnit.METRES_PER_SECOND);
    }
}
