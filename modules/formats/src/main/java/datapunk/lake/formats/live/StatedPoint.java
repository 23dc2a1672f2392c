package datapunk.lake.formats.live;

import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.formats.xml.StatedPosition;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.RecordFlags;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.Span;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.SpeedUnit;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One element whose values have names: a position, measurements, or a sign of life. It is kept or rejected as a whole. */
final class StatedPoint {
    /** What concerns the sending or says the time once more; a point that is sent again may differ in these. */
    private static final String[] SENDING = {
        "u",
        "d",
        "tid",
        "useragent",
        "notificationToken",
        "timeoffset",
        "starttimestamp",
        "aid",
        "ser",
        "filename",
        "profile",
        "dist",
        Message.AS_DAWARICH
    };

    /** A plus that was not escaped in a query arrives as a blank. */
    private static final Pattern LOST_PLUS = Pattern.compile("(:\\d\\d(?:\\.\\d{1,9})?) (\\d\\d:?\\d\\d)$");

    private static final Set<String> INVALID = Set.of("false", "0");

    /** Android's providers whose fixes may have no altitude. */
    private static final Set<String> WITHOUT_ALTITUDE = Set.of("network", "fused", "passive");

    private final Fields fields;
    private final Elements elements;
    private final String sender;
    private final int index;
    private long time;
    private long reported;
    private int flags;
    private boolean rejected;

    /** Begins the next element. Without a time of its own it has that of its arrival. */
    StatedPoint(Fields fields, Elements elements) {
        this.fields = fields;
        this.elements = elements;
        this.sender = Name.DEVICE.take(fields).nonBlankText().orElse("");
        this.index = elements.next(sender);
        fields.take(SENDING);
        if (fields.isTooLarge() || !elements.hasRoomFor("")) {
            reject("record-too-large", "attributes");
        }
        readTime();
        reported = time;
    }

    /** Sets the time of the charge and the status, where it is not that of the position. */
    void reportedAt(long millis) {
        reported = millis;
    }

    private void readTime() {
        JsonTree stated = Name.TIME.isIn(fields) ? Name.TIME.take(fields) : fields.take("datetime");
        if (!stated.isPresent()) {
            time = elements.message().received();
            flags = RecordFlags.TIME_COMPUTED;
            return;
        }
        fields.take("date");
        ParsedTimestamp.of(stated)
                .or(() -> repaired(stated))
                .ifPresentOrElse(
                        parsed -> {
                            time = parsed.millis();
                            flags = parsed.assumedUtc() ? RecordFlags.TIME_ASSUMED_UTC : 0;
                        },
                        () -> reject("time-invalid", "time"));
    }

    private static Optional<ParsedTimestamp> repaired(JsonTree time) {
        OptionalDouble scientific = time.number();
        return ParsedTimestamp.parse(
                scientific.isPresent()
                        ? BigDecimal.valueOf(scientific.getAsDouble()).toPlainString()
                        : LOST_PLUS.matcher(time.text().orElse("")).replaceFirst("$1+$2"));
    }

    /** Rejects the element, unless that has happened. It emits nothing afterwards. */
    void reject(String reason, String field) {
        if (!rejected) {
            elements.reject(reason, field, index, fields.fragment());
        }
        rejected = true;
    }

    void requireTime() {
        if (flags == RecordFlags.TIME_COMPUTED) {
            reject("time-missing", "time");
        }
    }

    /** Emits the position and the charge of the battery; only the status if the sender calls the position invalid. */
    void emit(SpeedUnit speedUnit) {
        if (isOfApp() && isInvalid()) {
            Stream.of(Name.LAT, Name.LON, Name.ACCURACY, Name.ALTITUDE, Name.SPEED, Name.COURSE)
                    .forEach(name -> name.take(fields));
            emitStatus();
            return;
        }
        var position = new StatedPosition();
        position.parse(
                "lon",
                Name.LON.take(fields).text().orElse(null),
                "lat",
                Name.LAT.take(fields).text().orElse(null));
        if (!position.rejectReason().isEmpty()) {
            reject(position.rejectReason(), position.rejectField());
        }
        if (fields.get("valid").booleanValue().orElse(false)) {
            fields.take("valid");
        } else if (fields.has("valid") && position.lon() == 0 && position.lat() == 0) {
            reject("position-missing", "valid");
        }
        String method = Name.METHOD.take(fields).nonBlankText().orElse(null);
        PositionRecord.Details details = details(speedUnit, method);
        double battery = known(Name.BATTERY);
        String attributes = attributes();
        record(new PositionRecord(
                Elements.FEED,
                time,
                position.lon(),
                position.lat(),
                details,
                method,
                null,
                ActivitySamples.NONE,
                attributes,
                flags,
                index));
        measure(ObservationKind.BATTERY, Span.at(reported), battery);
    }

    /** Whether a phone app or tracker sends it. The values of the push API mean what they say. */
    private boolean isOfApp() {
        return elements.message().app() != App.API;
    }

    private boolean isInvalid() {
        JsonTree valid = fields.get("valid");
        return !valid.booleanValue()
                .orElseGet(() -> !INVALID.contains(valid.text().orElse("")));
    }

    private PositionRecord.Details details(SpeedUnit speedUnit, @Nullable String method) {
        double vertical = Name.VERTICAL_ACCURACY.takeNumber(fields);
        double altitude = Name.ALTITUDE.takeNumber(fields);
        // Apps write a number also where they have no altitude.
        boolean filler = vertical < 0 || (altitude == 0 && method != null && WITHOUT_ALTITUDE.contains(method));
        double accuracy = known(Name.ACCURACY);
        double speed = speedUnit.toMetresPerSecond(known(Name.SPEED));
        double kilometres = fields.takeNumber("spd_kph").orElse(Double.NaN);
        return new PositionRecord.Details(
                accuracy == 0 ? Double.NaN : accuracy,
                vertical < 0 ? Double.NaN : vertical,
                filler && isOfApp() ? Double.NaN : altitude,
                Double.isNaN(speed) ? SpeedUnit.KILOMETRES_PER_HOUR.toMetresPerSecond(kilometres) : speed,
                known(Name.COURSE));
    }

    /** A number below zero stands for an unknown one. */
    private double known(Name name) {
        double value = name.takeNumber(fields);
        return value < 0 ? Double.NaN : value;
    }

    /** Emits what a device says of itself when it has no position. */
    void emitStatus() {
        double battery = known(Name.BATTERY);
        if (Double.isNaN(battery) || attributes() != null) {
            item(ObservationKind.DEVICE_STATE, "status", Span.at(reported));
        }
        measure(ObservationKind.BATTERY, Span.at(reported), battery);
    }

    /** Takes the end of the interval out. @return the interval, or the instant if it has no end */
    Span takeSpan() {
        JsonTree stated = fields.take("end");
        Optional<ParsedTimestamp> end = ParsedTimestamp.of(stated);
        if (stated.isPresent() && end.isEmpty()) {
            reject("time-invalid", "end");
        }
        return end.map(parsed -> Span.between(time, parsed.millis())).orElse(Span.at(time));
    }

    /** Emits a measurement, unless it is NaN. */
    void measure(ObservationKind kind, Span span, double value) {
        if (!Double.isNaN(value)) {
            record(new MeasurementRecord(Elements.FEED, kind, span, value, null, index));
        }
    }

    /** Emits all that is left as an item. */
    void item(ObservationKind kind, String title, Span span) {
        record(ItemRecord.of(Elements.FEED, kind, index)
                .key(title, sender, reported)
                .span(span)
                .title(title)
                .attributes(attributes())
                .build());
    }

    private @Nullable String attributes() {
        fields.lift("attributes");
        String rest = rejected ? null : fields.rest();
        if (fields.isTooLarge() || (rest != null && !elements.hasRoomFor(rest))) {
            reject("record-too-large", "attributes");
        }
        return rest;
    }

    private void record(SourceRecord record) {
        if (!rejected) {
            elements.record(record);
        }
    }
}
