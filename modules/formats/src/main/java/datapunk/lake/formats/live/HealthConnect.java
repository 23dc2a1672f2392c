package datapunk.lake.formats.live;

import datapunk.lake.formats.health.SleepPhase;
import datapunk.lake.formats.health.StatedValues;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the records of Health Connect Webhook for Android. */
final class HealthConnect {
    private record Metric(ObservationKind kind, String field) {}

    private record Mean(String field, String unit) {}

    /** Heart rate variability is missing because it is RMSSD here, and the lake's series is SDNN. */
    private static final Map<String, Metric> METRICS = Map.ofEntries(
            Map.entry("steps", new Metric(ObservationKind.STEPS, "count")),
            Map.entry("distance", new Metric(ObservationKind.DISTANCE, "meters")),
            Map.entry("active_calories", new Metric(ObservationKind.ACTIVE_ENERGY, "calories")),
            Map.entry("total_calories", new Metric(ObservationKind.TOTAL_ENERGY, "calories")),
            Map.entry("heart_rate", new Metric(ObservationKind.HEART_RATE, "bpm")),
            Map.entry("resting_heart_rate", new Metric(ObservationKind.RESTING_HEART_RATE, "bpm")),
            Map.entry("weight", new Metric(ObservationKind.WEIGHT, "kilograms")),
            Map.entry("height", new Metric(ObservationKind.HEIGHT, "meters")),
            Map.entry("body_fat", new Metric(ObservationKind.BODY_FAT, "percentage")),
            Map.entry("blood_pressure", new Metric(ObservationKind.SYSTOLIC_PRESSURE, "systolic")),
            Map.entry("blood_glucose", new Metric(ObservationKind.BLOOD_GLUCOSE, "mmol_per_liter")),
            Map.entry("oxygen_saturation", new Metric(ObservationKind.BLOOD_OXYGEN, "percentage")),
            Map.entry("body_temperature", new Metric(ObservationKind.BODY_TEMPERATURE, "celsius")),
            Map.entry("respiratory_rate", new Metric(ObservationKind.RESPIRATION, "rate")));

    /** The lists whose records have a kind of their own. */
    static final Set<String> LISTS = Stream.concat(METRICS.keySet().stream(), Stream.of("sleep", "exercise"))
            .collect(Collectors.toUnmodifiableSet());

    /** The units of the other lists, by the field that has the value. */
    private static final Map<String, String> UNITS = Map.of(
            "rmssd_millis",
            "ms",
            "liters",
            "L",
            "calories",
            "kcal",
            "watts",
            "W",
            "kilograms",
            "kg",
            "celsius",
            "°C",
            "delta_celsius",
            "°C",
            "ml_per_kg_per_min",
            "mL/min·kg");

    /** The field and unit of the mean, for those of the other lists that can have a lower resolution. */
    private static final Map<String, Mean> MEANS = Map.of(
            "heart_rate_variability", new Mean("avg", "ms"),
            "skin_temperature", new Mean("avg_delta_celsius", "°C"));

    /** The phases in the order of Health Connect's stage numbers, of which 0 means unknown. */
    private static final List<SleepPhase> PHASES = List.of(
            SleepPhase.ASLEEP,
            SleepPhase.AWAKE,
            SleepPhase.ASLEEP,
            SleepPhase.OUT_OF_BED,
            SleepPhase.LIGHT,
            SleepPhase.DEEP,
            SleepPhase.REM,
            SleepPhase.AWAKE);

    private static final String EXERCISE_TYPES = """
            2=badminton 4=baseball 5=basketball 8=cycling 9=indoor_cycling 10=boot_camp 11=boxing 13=calisthenics
            14=cricket 16=dancing 25=elliptical 26=exercise_class 27=fencing 28=american_football 31=frisbee 32=golf
            34=gymnastics 35=handball 36=interval_training 37=hiking 38=ice_hockey 39=ice_skating 44=martial_arts
            46=paddling 47=paragliding 48=pilates 50=racquetball 51=climbing 52=roller_hockey 53=rowing
            54=rowing_machine 55=rugby 56=running 57=treadmill_running 58=sailing 59=scuba_diving 60=skating
            61=skiing 62=snowboarding 63=snowshoeing 64=soccer 65=softball 66=squash 68=stair_climbing
            69=stair_machine 70=strength_training 71=stretching 72=surfing 73=open_water_swimming 74=pool_swimming
            75=table_tennis 76=tennis 78=volleyball 79=walking 80=water_polo 81=weightlifting 83=yoga""";
    private static final Map<String, String> SPORTS = Pattern.compile("(?<!\\d)(\\d++)=(\\w+)")
            .matcher(EXERCISE_TYPES)
            .results()
            .collect(Collectors.toUnmodifiableMap(type -> type.group(1), type -> type.group(2)));

    private HealthConnect() {}

    /** Reads one entry of a list such as {@code steps}. */
    static void read(String list, JsonTree entry, Elements elements) {
        var record =
                new HealthRecord(list.equals("sleep") ? entry.without("stages") : entry, nameSender(entry), elements);
        Metric metric = METRICS.get(list);
        if (metric != null) {
            Span span = record.takeSpan(0);
            double value = record.takeNumber(metric.field(), "avg");
            if (metric.kind() == ObservationKind.SYSTOLIC_PRESSURE) {
                record.emitMeasurement(ObservationKind.DIASTOLIC_PRESSURE, span, record.takeNumber("diastolic"));
            }
            record.emitMeasurement(metric.kind(), span, value);
        } else if (list.equals("sleep")) {
            long end = record.takeTime("session_end_time");
            long start = end - Math.round(1000 * record.takeNumber("duration_seconds"));
            record.emitItem(ObservationKind.SLEEP, "Sleep", Span.between(start, end));
            HealthRecord.list(entry.get("stages")).forEach(stage -> readStage(stage, elements));
        } else if (list.equals("exercise")) {
            String sport = SPORTS.getOrDefault(entry.get("type").text().orElse(""), "workout");
            record.put("distanceMeters", entry.get("distance_meters"));
            record.emitItem(ObservationKind.WORKOUT, StatedValues.words(sport), record.takeSpan(0));
        } else {
            entry.names().stream().filter(UNITS::containsKey).findFirst().ifPresent(field -> {
                record.put("value", entry.get(field));
                record.put("unit", new JsonTree.TextNode(UNITS.getOrDefault(field, "")));
            });
            Span span = record.takeSpan(0);
            Mean mean = MEANS.get(list);
            if (mean != null && entry.get(mean.field()).isPresent()) {
                record.fixIdentity();
                record.put("value", entry.get(mean.field()));
                record.put("unit", new JsonTree.TextNode(mean.unit()));
            }
            record.emitItem(ObservationKind.MEASURE, StatedValues.words(list), span);
        }
    }

    /** Names the app and the device that recorded it. A total has neither. */
    private static String nameSender(JsonTree entry) {
        JsonTree metadata = entry.get("metadata");
        return (metadata.get("data_origin").text().orElse("") + " "
                        + metadata.at("device", "model").text().orElse(""))
                .strip();
    }

    private static void readStage(JsonTree stage, Elements elements) {
        var record = new HealthRecord(stage, "", elements);
        long number = stage.get("stage").wholeNumber().orElse(-1);
        if (number < 0 || number >= PHASES.size()) {
            record.reject("kind-unknown", "stage");
        } else {
            record.emitItem(ObservationKind.SLEEP, PHASES.get((int) number).title(), record.takeSpan(0));
        }
    }
}
