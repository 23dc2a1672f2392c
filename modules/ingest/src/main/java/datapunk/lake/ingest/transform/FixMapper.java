package datapunk.lake.ingest.transform;

import datapunk.lake.model.Fix;
import datapunk.lake.model.Fix.ScaledMeasurements;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.PositioningMethod;
import datapunk.lake.model.table.CoordinateCodec;
import org.jspecify.annotations.Nullable;

/**
 * Converts position records into fixes. A value that its column cannot hold (an unknown word for the method, an
 * altitude above 2000 km, a negative speed) becomes an attribute of the same name. The last method is
 * remembered, because neighbours mostly share it. Not thread-safe.
 */
final class FixMapper {
    private static final double SCALE = 1000;
    private static final double COURSE_SCALE = 100;
    private static final double MAX_COURSE = 360;
    private static final double MAX_VALUE = Integer.MAX_VALUE;

    private final DeviceIds deviceIds;
    private @Nullable String lastMethodWord;
    private PositioningMethod method = PositioningMethod.UNSTATED;

    FixMapper(DeviceIds deviceIds) {
        this.deviceIds = deviceIds;
    }

    /** The fix of a valid position record. */
    Fix toFix(PositionRecord p) {
        PositioningMethod positioningMethod = method(p.method());
        PositionRecord.Details m = p.measurements();
        ScaledMeasurements measurements = scale(m);
        String attributes = losesValues(m, measurements) || positioningMethod == PositioningMethod.OTHER
                ? withLostValues(p, positioningMethod, measurements)
                : p.attributes();
        return new Fix(
                p.feed(),
                p.time(),
                CoordinateCodec.toE7(p.lonE9()),
                CoordinateCodec.toE7(p.latE9()),
                CoordinateCodec.fraction(p.lonE9(), p.latE9()),
                measurements,
                positioningMethod.code(),
                deviceIds.of(p.device()),
                p.samples(),
                attributes,
                p.flags(),
                p.position());
    }

    private PositioningMethod method(@Nullable String stated) {
        if (stated != null && stated.equals(lastMethodWord)) {
            return method;
        }
        lastMethodWord = stated;
        method = PositioningMethod.ofWord(stated);
        return method;
    }

    private static ScaledMeasurements scale(PositionRecord.Details m) {
        return new ScaledMeasurements(
                unsigned(m.accuracy(), SCALE),
                unsigned(m.verticalAccuracy(), SCALE),
                scaled(m.altitude(), SCALE),
                unsigned(m.speed(), SCALE),
                m.course() <= MAX_COURSE ? unsigned(m.course(), COURSE_SCALE) : ScaledMeasurements.NONE);
    }

    private static int unsigned(double value, double scale) {
        return value >= 0 ? scaled(value, scale) : ScaledMeasurements.NONE;
    }

    /** The value in the lake's unit, or NONE when it is not stated or does not fit. */
    private static int scaled(double value, double scale) {
        double v = value * scale;
        return v >= -MAX_VALUE && v <= MAX_VALUE ? (int) Math.round(v) : ScaledMeasurements.NONE;
    }

    private static boolean losesValues(PositionRecord.Details m, ScaledMeasurements q) {
        return isLost(m.accuracy(), q.accuracy())
                || isLost(m.verticalAccuracy(), q.verticalAccuracy())
                || isLost(m.altitude(), q.altitude())
                || isLost(m.speed(), q.speed())
                || isLost(m.course(), q.course());
    }

    private static boolean isLost(double stated, int kept) {
        return kept == ScaledMeasurements.NONE && !Double.isNaN(stated);
    }

    private static @Nullable String withLostValues(
            PositionRecord p, PositioningMethod positioningMethod, ScaledMeasurements q) {
        PositionRecord.Details m = p.measurements();
        String json = p.attributes();
        json = withIfLost(json, "accuracy", m.accuracy(), q.accuracy());
        json = withIfLost(json, "verticalAccuracy", m.verticalAccuracy(), q.verticalAccuracy());
        json = withIfLost(json, "altitude", m.altitude(), q.altitude());
        json = withIfLost(json, "speed", m.speed(), q.speed());
        json = withIfLost(json, "course", m.course(), q.course());
        String stated = p.method();
        return positioningMethod == PositioningMethod.OTHER
                        && stated != null
                        && !stated.equals(PositioningMethod.OTHER_IN_ATTRIBUTES)
                ? JsonMembers.append(json, "method", JsonMembers.quote(stated))
                : json;
    }

    private static @Nullable String withIfLost(@Nullable String json, String name, double stated, int kept) {
        if (!isLost(stated, kept)) {
            return json;
        }
        String value = Double.isInfinite(stated) ? JsonMembers.quote(Double.toString(stated)) : Double.toString(stated);
        return JsonMembers.append(json, name, value);
    }
}
