package datapunk.lake.formats.live;

import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One record of a health app. After its first problem it is rejected and emits nothing more. */
final class HealthRecord {
    private static final int MAX_TITLE = 200;

    /** An iPhone with a 12-hour clock writes its times that way. */
    private static final Pattern TWELVE_HOURS =
            Pattern.compile("(?i)(\\S{10}) (\\d\\d?)(:\\d\\d:\\d\\d)\\h?([ap])\\.?\\h?m\\.?( \\S+)");

    private final JsonTree source;
    private final Fields fields;
    private final Elements elements;
    private final int index;
    private boolean isRejected;
    private Optional<String> identity = Optional.empty();

    /**
     * Begins the next element.
     *
     * @param sender counts of different senders are not added where they overlap
     */
    HealthRecord(JsonTree source, String sender, Elements elements) {
        this.source = source;
        this.fields = new Fields(source);
        this.elements = elements;
        this.index = elements.next(sender);
    }

    /** Returns the records of a list. Any other value is one record, so that it is read or rejected. */
    static List<JsonTree> list(JsonTree value) {
        return value instanceof JsonTree.ArrayNode || !value.isPresent() ? value.items() : List.of(value);
    }

    /** Returns a time as text with a 24-hour clock. */
    static String normaliseTime(JsonTree time) {
        String text = time.text().orElse("");
        Matcher parts = TWELVE_HOURS.matcher(text);
        if (!parts.matches()) {
            return text;
        }
        int hour = Integer.parseInt(parts.group(2)) % 12 + (parts.group(4).equalsIgnoreCase("p") ? 12 : 0);
        return parts.group(1) + (hour < 10 ? " 0" : " ") + hour + parts.group(3) + parts.group(5);
    }

    /** Takes the first of these times, which must have a zone. */
    long takeTime(String... names) {
        JsonTree stated = fields.take(names);
        Optional<ParsedTimestamp> time =
                ParsedTimestamp.parse(normaliseTime(stated)).filter(parsed -> !parsed.assumedUtc());
        if (time.isEmpty()) {
            reject(stated.isPresent() ? "time-invalid" : "time-missing", names[0]);
        }
        return time.map(ParsedTimestamp::millis).orElse(0L);
    }

    /**
     * Takes its start and end.
     *
     * @param length milliseconds that it lasts if it states no end
     */
    Span takeSpan(long length) {
        long start = takeTime("start", "startDate", "start_time", "date", "time");
        String[] ends = {"end", "endDate", "end_time"};
        long end = fields.has(ends) ? takeTime(ends) : start + length;
        return end == start ? Span.at(start) : Span.between(start, end);
    }

    /** Takes the first of these numbers. */
    double takeNumber(String... names) {
        OptionalDouble number = fields.takeNumber(names);
        if (number.isEmpty()) {
            reject(fields.has(names) ? "value-not-a-number" : "value-missing", names[0]);
        }
        return number.orElse(0);
    }

    /** Adds an attribute, unless it is absent. */
    void put(String name, JsonTree value) {
        fields.put(name, value);
    }

    /** Keeps the attributes that are added from now on out of its ID, which an earlier release has given without them. */
    void fixIdentity() {
        identity = Optional.ofNullable(fields.rest());
    }

    void reject(String reason, String field) {
        if (!isRejected) {
            elements.reject(reason, field, index, fields.fragment());
        }
        isRejected = true;
    }

    void emitMeasurement(ObservationKind kind, Span span, double value) {
        if (value < 0) {
            reject("value-negative", kind.code());
        }
        if (!isRejected) {
            elements.record(new MeasurementRecord(Elements.FEED, kind, span, value, null, index));
        }
    }

    /** Emits an item with all values that were not taken. */
    void emitItem(ObservationKind kind, String title, Span span) {
        String attributes = Objects.toString(fields.rest(), "{}");
        if (fields.isTooLarge() || title.length() > MAX_TITLE || !elements.hasRoomFor(attributes)) {
            reject("record-too-large", "attributes");
        }
        if (!isRejected) {
            elements.record(ItemRecord.of(Elements.FEED, kind, index)
                    .key(title, span.end(), kind == ObservationKind.MEASURE ? identify(attributes) : "")
                    .span(span)
                    .title(title)
                    .attributes(attributes)
                    .build());
        }
    }

    /** Tells apart the records of one time. The last digits of a sum can change each time that it is sent. */
    private String identify(String attributes) {
        OptionalDouble quantity = source.get("qty").number();
        return quantity.isPresent() ? Float.toString((float) quantity.getAsDouble()) : identity.orElse(attributes);
    }
}
