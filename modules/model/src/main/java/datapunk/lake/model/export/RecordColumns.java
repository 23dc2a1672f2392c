package datapunk.lake.model.export;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.Measurement;
import datapunk.lake.model.Observation;
import datapunk.lake.model.PositioningMethod;
import datapunk.lake.model.Shape;
import datapunk.lake.model.table.CoordinateCodec;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields of exported records, for all formats. Programs rely on them, so new ones may only be appended. */
public final class RecordColumns {
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);
    private static final Map<Integer, String> METHODS = Stream.of(PositioningMethod.values())
            .filter(method -> method != PositioningMethod.UNSTATED)
            .collect(Collectors.toUnmodifiableMap(
                    PositioningMethod::code, method -> method.name().toLowerCase(Locale.ROOT)));

    /** The type of a column, and with it the class of its values. */
    public enum Type {
        /** A {@link String}. */
        TEXT,
        /** A {@link Long} of UTC milliseconds. */
        TIME,
        /** A {@link BigDecimal} or a {@link Double}. */
        NUMBER,
        /** An {@link Integer}. */
        INTEGER,
        /** A list of strings that is not empty. */
        TEXTS,
        /** A {@link String} of JSON on one line. */
        JSON,
        /** A {@link Shape}. */
        GEOMETRY
    }

    /** A column. Its value is null where a record states nothing. */
    public record Column(String name, Type type, Function<Observation, @Nullable Object> value) {}

    private final Map<Long, String> devices;
    private final Map<RecordShape, List<Column>> columns;

    /** Columns that name the devices by this map of their IDs. */
    public RecordColumns(Map<Long, String> devices) {
        this.devices = devices;
        this.columns = Map.of(
                RecordShape.POINTS, points(), RecordShape.MEASUREMENTS, measurements(), RecordShape.ITEMS, items());
    }

    /** The columns of a shape. */
    public List<Column> of(RecordShape shape) {
        return Objects.requireNonNull(columns.get(shape));
    }

    private List<Column> points() {
        return List.of(
                point("kind", Type.TEXT, fix -> fix.kind().code()),
                point("source", Type.TEXT, fix -> fix.feed().name()),
                point("time", Type.TIME, Fix::time),
                point("lon", Type.NUMBER, RecordColumns::lon),
                point("lat", Type.NUMBER, RecordColumns::lat),
                point("accuracy", Type.NUMBER, fix -> scaled(fix.measurements().accuracy(), 3)),
                point(
                        "vertical_accuracy",
                        Type.NUMBER,
                        fix -> scaled(fix.measurements().verticalAccuracy(), 3)),
                point("altitude", Type.NUMBER, fix -> scaled(fix.measurements().altitude(), 3)),
                point("speed", Type.NUMBER, fix -> scaled(fix.measurements().speed(), 3)),
                point("course", Type.NUMBER, fix -> scaled(fix.measurements().course(), 2)),
                point("method", Type.TEXT, fix -> METHODS.get(fix.method())),
                point("device", Type.TEXT, fix -> deviceId(fix.device())),
                point("device_name", Type.TEXT, fix -> deviceName(fix.device())),
                point("activities", Type.JSON, RecordColumns::activities),
                point("attributes", Type.JSON, fix -> oneLine(fix.attributes())),
                point("flags", Type.INTEGER, fix -> fix.flags() == 0 ? null : fix.flags()));
    }

    private List<Column> measurements() {
        return List.of(
                measurement("kind", Type.TEXT, one -> one.kind().code()),
                measurement("source", Type.TEXT, one -> one.feed().name()),
                measurement("time", Type.TIME, Measurement::time),
                measurement("end", Type.TIME, one -> one.interval() == 0 ? null : one.time() + one.interval()),
                measurement("value", Type.NUMBER, Measurement::value),
                measurement("unit", Type.TEXT, one -> one.kind().unit()),
                measurement("device", Type.TEXT, one -> deviceId(one.device())),
                measurement("device_name", Type.TEXT, one -> deviceName(one.device())));
    }

    private static List<Column> items() {
        return List.of(
                item("kind", Type.TEXT, item -> item.kind().code()),
                item("source", Type.TEXT, item -> item.feed().name()),
                item("time", Type.TIME, item -> orNull(item.span().start())),
                item("end", Type.TIME, item -> orNull(item.span().end())),
                item("id", Type.TEXT, item -> item.id().toString()),
                item("version", Type.TEXT, item -> item.payload().toString()),
                item(
                        "parent",
                        Type.TEXT,
                        item -> item.parent().map(UUID::toString).orElse(null)),
                item("title", Type.TEXT, item -> orNull(item.texts().title())),
                item("body", Type.TEXT, item -> orNull(item.texts().body())),
                item("people", Type.TEXTS, item -> orNull(item.texts().people())),
                item("links", Type.TEXTS, item -> orNull(item.texts().links())),
                item("media", Type.TEXTS, item -> orNull(item.texts().media())),
                item("geometry", Type.GEOMETRY, item -> item.shape().orElse(null)),
                item("attributes", Type.JSON, item -> item.attributes().equals("{}") ? null : item.attributes()));
    }

    private static Column point(String name, Type type, Function<Fix, @Nullable Object> value) {
        return new Column(name, type, record -> value.apply((Fix) record));
    }

    private static Column measurement(String name, Type type, Function<Measurement, @Nullable Object> value) {
        return new Column(name, type, record -> value.apply((Measurement) record));
    }

    private static Column item(String name, Type type, Function<Item, @Nullable Object> value) {
        return new Column(name, type, record -> value.apply((Item) record));
    }

    /** The longitude with all decimals that the source stated; see {@link Fix#fraction}. */
    public static BigDecimal lon(Fix fix) {
        return decimal(CoordinateCodec.lonE9(fix.lon(), fix.fraction()), 9);
    }

    /** The same for the latitude. */
    public static BigDecimal lat(Fix fix) {
        return decimal(CoordinateCodec.latE9(fix.lat(), fix.fraction()), 9);
    }

    /** A stored integer as a decimal, unless it is absent. */
    public static @Nullable BigDecimal scaled(int value, int decimals) {
        return value == Fix.ScaledMeasurements.NONE ? null : decimal(value, decimals);
    }

    private static BigDecimal decimal(long value, int decimals) {
        return decimals > 0 && value % 10 == 0
                ? decimal(value / 10, decimals - 1)
                : BigDecimal.valueOf(value, decimals);
    }

    /** A number without an exponent, unless it is a very large or very small double. */
    public static String number(Object value) {
        return value instanceof BigDecimal exact ? exact.toPlainString() : value.toString();
    }

    /** A time in RFC 3339, always with milliseconds. */
    public static String time(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis));
    }

    private static @Nullable String deviceId(long id) {
        return id == Fix.NO_DEVICE ? null : HexFormat.of().toHexDigits(id);
    }

    /** The name of a device, if it has one. */
    public @Nullable String deviceName(long id) {
        return devices.get(id);
    }

    private static @Nullable String activities(Fix fix) {
        if (fix.samples().isEmpty()) {
            return null;
        }
        var samples = new StringJoiner(",", "[", "]");
        for (ActivitySamples.Sample sample : fix.samples().list(fix.time())) {
            var candidates = new StringJoiner(",", "{\"time\":\"" + time(sample.time()) + "\",\"candidates\":[", "]}");
            for (ActivitySamples.Candidate one : sample.candidates()) {
                String type = String.valueOf(JsonStringEncoder.getInstance().quoteAsString(one.type()));
                candidates.add("{\"type\":\"" + type + "\",\"confidence\":" + one.confidence() + "}");
            }
            samples.add(candidates.toString());
        }
        return samples.toString();
    }

    /** In JSON, a line break can only be white space. */
    private static @Nullable String oneLine(@Nullable String json) {
        return json == null ? null : json.replace('\n', ' ').replace('\r', ' ');
    }

    private static @Nullable Long orNull(OptionalLong time) {
        return time.isPresent() ? time.getAsLong() : null;
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private static @Nullable List<String> orNull(List<String> texts) {
        return texts.isEmpty() ? null : texts;
    }
}
