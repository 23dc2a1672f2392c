package datapunk.lake.formats.samsunghealth;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.formats.xml.StatedPosition;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.Span;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Reads the series that belong to rows of the tables of Samsung Health: heart rates by the minute, and the positions of
 * a workout. Each lies in a small file of its own, which does not say what device recorded it.
 */
public final class SamsungSeriesReader implements FormatReader {
    private static final Feed FEED = Feed.measured("samsung.health.series");
    private static final Set<String> POSITION =
            Set.of("start_time", "latitude", "longitude", "altitude", "accuracy", "speed");

    @Override
    public String format() {
        return "samsung-health-series";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Samsung Health time series",
                "the “jsons” folder of the Samsung Health export",
                "heart rate, blood oxygen, respiratory rate, speed, cadence and power per minute or second;"
                        + " workout locations",
                "other time series, and ten-minute step counts, which have no date");
    }

    @Override
    public boolean readsWholeFolders() {
        return true;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        boolean known = outline.hasAny(SamsungMeasures.SERIES.keySet().toArray(String[]::new))
                || outline.hasAny("latitude") && outline.hasAny("longitude");
        return outline.root() == JsonOutline.Root.ARRAY && outline.hasAny("start_time") && known ? 70 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var elements = new JsonElementReader(content.bytes(), Set.of(""), Set.of());
        for (Optional<JsonElement> next = elements.next(); next.isPresent(); next = elements.next()) {
            sink.count("points");
            point(next.get(), sink);
        }
        elements.damage().ifPresent(sink::partial);
    }

    private static void point(JsonElement element, Sink sink) {
        JsonTree point = element.tree();
        OptionalLong start = point.get("start_time").wholeNumber();
        if (element.rejectReason().isPresent() || start.isEmpty()) {
            sink.reject(
                    element.rejectReason().orElse("time-missing"),
                    "start_time",
                    element.position(),
                    element.fragment());
        } else if (point.get("latitude").isPresent() || point.get("longitude").isPresent()) {
            position(element, start.getAsLong(), sink);
        } else {
            OptionalLong end = point.get("end_time").wholeNumber();
            var span = new Span(start, end.equals(start) ? OptionalLong.empty() : end);
            SamsungMeasures.SERIES.forEach((name, kind) -> {
                double value = point.get(name).number().orElse(Double.NaN);
                if (value > 0 || value == 0 && SamsungMeasures.mayBeZero(kind)) {
                    sink.record(new MeasurementRecord(FEED, kind, span, value, null, element.position()));
                }
            });
        }
    }

    private static void position(JsonElement element, long time, Sink sink) {
        JsonTree point = element.tree();
        var stated = new StatedPosition();
        stated.parse(
                "longitude",
                point.get("longitude").text().orElse(null),
                "latitude",
                point.get("latitude").text().orElse(null));
        if (!stated.rejectReason().isEmpty()) {
            sink.reject(stated.rejectReason(), stated.rejectField(), element.position(), element.fragment());
            return;
        }
        String others = JsonTreeWriter.toText(point, POSITION);
        sink.record(new PositionRecord(
                FEED,
                time,
                stated.lon(),
                stated.lat(),
                new PositionRecord.Details(
                        point.get("accuracy").number().orElse(Double.NaN),
                        Double.NaN,
                        point.get("altitude").number().orElse(Double.NaN),
                        point.get("speed").number().orElse(Double.NaN),
                        Double.NaN),
                null,
                null,
                ActivitySamples.NONE,
                others.equals("{}") ? null : others,
                0,
                element.position()));
    }
}
