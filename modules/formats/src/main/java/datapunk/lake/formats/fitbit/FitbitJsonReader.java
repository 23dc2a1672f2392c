package datapunk.lake.formats.fitbit;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.RewindableInput;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the JSON files of Fitbit. Steps, distance and calories have the same shape, so only their names identify them. */
public final class FitbitJsonReader implements FormatReader {
    private static final String DATE = "\"\\d\\d/\\d\\d/\\d\\d";
    private static final Pattern SERIES = Pattern.compile("\"dateTime\"\\s*:\\s*" + DATE + " ");
    private static final Pattern RATE = Pattern.compile("\"value\"\\s*:\\s*\\{[^{}]*\"bpm\"");
    private static final Pattern RESTING =
            Pattern.compile("\"value\"\\s*:\\s*\\{(?=[^{}]*\"error\")(?=[^{}]*\"date\")[^{}]*\"value\"");
    private static final Pattern NUMBER = Pattern.compile("\"value\"\\s*:\\s*\"?\\d");
    private static final Pattern WEIGHT = Pattern.compile("\"date\"\\s*:\\s*" + DATE + '"');
    private static final Pattern COUNTER = Pattern.compile("(?i)(?<![a-z])(steps|distance|calories)(?![a-z_])");
    private static final int FIRST_BYTES = 2048;
    private static final double KILOGRAMS_PER_POUND = 0.45359237;

    @Override
    public String format() {
        return "fitbit-json";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Fitbit (JSON)",
                "Google Takeout, “Fitbit” or “Google Health”, folder “Global Export Data”",
                "steps, distance, calories, heart rate, resting heart rate, weight, body fat, sleep with its stages,"
                        + " and workouts (body fat was not tested on a real file)",
                "body mass index, and the confidence of heart rates; other series are kept as documents");
    }

    @Override
    public boolean readsWholeFolders() {
        return true;
    }

    /** Version 2 reads the ascent of accounts with miles as feet. */
    @Override
    public int version() {
        return 2;
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.ZONE);
    }

    @Override
    public int certainty(ContentHead head) {
        if (!head.startsWith('[')) {
            return 0;
        }
        String start = head.latin1(FIRST_BYTES);
        if (SERIES.matcher(start).find()) {
            boolean isCounter =
                    NUMBER.matcher(start).find() && counter(head.name()).isPresent();
            return isCounter
                            || RATE.matcher(start).find()
                            || RESTING.matcher(start).find()
                    ? CERTAIN
                    : 0;
        }
        JsonOutline outline = JsonOutline.of(head);
        boolean isLog = outline.hasAny("dateOfSleep", "activityName")
                || (outline.hasAny("weight") && WEIGHT.matcher(start).find());
        return isLog && outline.hasAny("logId") ? 95 : 0;
    }

    @Override
    public Optional<String> whatIsMissing(ContentHead head) {
        String start = head.latin1(FIRST_BYTES);
        return head.startsWith('[')
                        && SERIES.matcher(start).find()
                        && NUMBER.matcher(start).find()
                ? Optional.of(
                        "It looks like a Fitbit series. Steps, distance and calories are read under their original"
                                + " names, such as steps-2024-02-29.json.")
                : Optional.empty();
    }

    private static Optional<ObservationKind> counter(String name) {
        Matcher found = COUNTER.matcher(name);
        return !found.find()
                ? Optional.empty()
                : Optional.of(
                        switch (found.group(1).toLowerCase(Locale.ROOT)) {
                            case "steps" -> ObservationKind.STEPS;
                            case "distance" -> ObservationKind.DISTANCE;
                            default -> ObservationKind.TOTAL_ENERGY;
                        });
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var twice = new RewindableInput(content.bytes());
        try {
            double ascentUnit = AscentUnit.find(twice, sink);
            twice.rewind();
            readElements(twice, content, ascentUnit, sink);
        } finally {
            twice.release();
        }
    }

    private static void readElements(InputStream in, Content content, double ascentUnit, Sink sink) throws IOException {
        var elements = new JsonElementReader(in, Set.of(""), Set.of());
        var times = new FitbitTimes(content, sink);
        var logs = new JsonLogs(times, sink);
        Optional<ObservationKind> counter = counter(content.name());
        for (Optional<JsonElement> next = elements.next(); next.isPresent(); next = elements.next()) {
            JsonElement element = next.get();
            JsonTree tree = element.tree();
            if (element.rejectReason().isPresent()) {
                sink.reject(element.rejectReason().get(), "", element.position(), element.fragment());
            } else if (tree.get("dateTime").isPresent()) {
                series(element, counter, times, sink);
            } else if (tree.firstOf("dateOfSleep", "levels").isPresent()) {
                logs.sleep(element);
            } else if (tree.firstOf("activityName", "activityTypeId").isPresent()) {
                logs.exercise(element, ascentUnit);
            } else if (tree.get("weight").isPresent()) {
                weight(element, times, sink);
            } else {
                sink.reject("time-missing", "dateTime", element.position(), element.fragment());
            }
        }
        elements.damage().ifPresent(sink::partial);
    }

    private static void series(JsonElement element, Optional<ObservationKind> counter, FitbitTimes times, Sink sink) {
        long time = JsonLogs.time(element, element.tree(), "dateTime", sink);
        if (time == FitbitTimes.INVALID) {
            return;
        }
        JsonTree value = element.tree().get("value");
        double rate = value.get("bpm").number().orElse(-1);
        double resting = value.get("value").number().orElse(-1);
        double count = counter.isPresent() ? value.number().orElse(-1) : -1;
        long position = element.position();
        if (rate > 0) {
            sink.count("heart_rate");
            sink.record(times.atUtc(ObservationKind.HEART_RATE, time, rate, position));
        } else if (resting > 0) {
            sink.count("resting_heart_rate");
            sink.record(FitbitTimes.resting(time, resting, position));
        } else if (rate == 0 || resting == 0) {
            sink.count("not_measured");
        } else if (count < 0) {
            sink.reject("value-invalid", "value", position, element.fragment());
        } else if (counter.orElseThrow() == ObservationKind.TOTAL_ENERGY) {
            sink.count("calories");
            sink.record(times.atLocal(ObservationKind.TOTAL_ENERGY, time, count, position));
        } else {
            ObservationKind kind = counter.orElseThrow();
            sink.count(kind.code());
            // Distances are in centimetres.
            sink.record(times.atUtc(kind, time, kind == ObservationKind.DISTANCE ? count / 100 : count, position));
        }
    }

    private static void weight(JsonElement element, FitbitTimes times, Sink sink) {
        JsonTree log = element.tree();
        long time = FitbitTimes.parse(
                log.get("date").text().orElse("") + " " + log.get("time").text().orElse("23:59:59"));
        double pounds = log.get("weight").number().orElse(0);
        double fat = log.get("fat").number().orElse(0);
        sink.count("weight");
        if (time == FitbitTimes.INVALID) {
            sink.reject("time-invalid", "date", element.position(), element.fragment());
        } else if (pounds <= 0) {
            sink.reject("value-invalid", "weight", element.position(), element.fragment());
        } else {
            sink.assumed("Weights were read as pounds, which Fitbit exports whatever unit its app shows.");
            sink.record(times.atLocal(ObservationKind.WEIGHT, time, pounds * KILOGRAMS_PER_POUND, element.position()));
            if (fat > 0) {
                sink.record(times.atLocal(ObservationKind.BODY_FAT, time, fat, element.position()));
            }
        }
    }
}
