package datapunk.lake.formats.googlefit;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.health.StatedValues;
import datapunk.lake.formats.json.JsonDocument;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the sessions of Google Fit, of which each is a JSON file of its own: a workout, or a night. */
public final class FitSessionReader implements FormatReader {
    private static final String ACTIVITY = "fitnessActivity";
    private static final Set<String> SPAN = Set.of("startTime", "endTime");
    private static final Map<String, String> SUMS = Map.of(
            "com.google.distance.delta", "distanceMeters",
            "com.google.calories.expended", "energyKcal",
            "com.google.heart_rate.summary", "averageHeartRate");

    @Override
    public String format() {
        return "google-fit-session";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Fit sessions",
                "Google Takeout, “Fit”, “All Sessions”",
                "workouts and sleep with distance, energy and heart rate",
                "");
    }

    @Override
    public boolean readsWholeFolders() {
        return true;
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        return outline.root() == JsonOutline.Root.OBJECT && outline.hasAny(ACTIVITY) && outline.hasAny("startTime")
                ? CERTAIN
                : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        JsonElement element = new JsonDocument().read(content.bytes());
        sink.count("sessions");
        JsonTree session = element.tree();
        Optional<ParsedTimestamp> start = ParsedTimestamp.of(session.get("startTime"));
        if (element.rejectReason().isPresent() || start.isEmpty()) {
            String missing = session.get("startTime").isPresent() ? "time-invalid" : "time-missing";
            sink.reject(element.rejectReason().orElse(missing), "startTime", 0, element.fragment());
            return;
        }
        Optional<ParsedTimestamp> end = ParsedTimestamp.of(session.get("endTime"));
        String activity = session.get(ACTIVITY).text().orElse("");
        boolean sleep = activity.startsWith("sleep");
        sink.record(ItemRecord.of(FitRawReader.FEED, sleep ? ObservationKind.SLEEP : ObservationKind.WORKOUT, 0)
                .key("session", activity)
                .span(
                        end.isEmpty()
                                ? Span.at(start.get().millis())
                                : Span.between(start.get().millis(), end.get().millis()))
                .title(StatedValues.words(activity))
                .body(session.firstOf("name", "description").text().orElse(""))
                .attributes(attributes(session))
                .build());
    }

    private static String attributes(JsonTree session) {
        var sums = new AttributesBuilder();
        for (JsonTree sum : session.get("aggregate").items()) {
            String name = SUMS.get(sum.get("metricName").text().orElse(""));
            if (name != null) {
                StatedValues.put(
                        sums,
                        name,
                        sum.firstOf("floatValue", "intValue").number().orElse(Double.NaN));
            }
        }
        String duration = session.get("duration").text().orElse("");
        if (duration.endsWith("s")) {
            StatedValues.put(sums, "movingSeconds", duration.substring(0, duration.length() - 1));
        }
        String stated = JsonTreeWriter.toText(session, SPAN);
        String computed = sums.build();
        return computed == null ? stated : computed.substring(0, computed.length() - 1) + "," + stated.substring(1);
    }
}
