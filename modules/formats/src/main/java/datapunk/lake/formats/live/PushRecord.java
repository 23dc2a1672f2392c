package datapunk.lake.formats.live;

import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.live.SpeedUnit;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;

/** A record of the push API. A program can be mended, so what is doubtful is rejected and not guessed. */
final class PushRecord {
    /** The kinds that have a unit, by their code. */
    static final Map<String, ObservationKind> MEASURED = Arrays.stream(ObservationKind.values())
            .filter(ObservationKind::isMeasured)
            .collect(Collectors.toUnmodifiableMap(ObservationKind::code, kind -> kind));

    private static final Set<Name> NUMBERS = EnumSet.range(Name.ACCURACY, Name.BATTERY);

    private PushRecord() {}

    static void read(Fields fields, Elements elements) {
        var point = new StatedPoint(fields, elements);
        point.requireTime();
        emit(point, fields, elements);
    }

    static void emit(StatedPoint point, Fields fields, Elements elements) {
        String kind = fields.take("kind").nonBlankText().orElse("position");
        ObservationKind measured = MEASURED.get(kind);
        if (kind.equals("position") || kind.equals(ObservationKind.FIX.code())) {
            for (Name name : NUMBERS) {
                if (fields.has(name.usual())) {
                    number(point, fields.get(name.usual()), name.usual());
                }
            }
            point.emit(elements.speedUnitOr(SpeedUnit.METRES_PER_SECOND));
        } else if (measured != null) {
            if (!fields.get("unit").text().orElse(measured.unit()).equals(measured.unit())) {
                point.reject("unit-unknown", "unit");
            }
            point.measure(measured, point.takeSpan(), number(point, fields.get("value"), "value"));
        } else if (kind.equals(ObservationKind.MEASURE.code())) {
            number(point, fields.get("value"), "value");
            fields.take("name")
                    .nonBlankText()
                    .ifPresentOrElse(
                            name -> point.item(ObservationKind.MEASURE, name, point.takeSpan()),
                            () -> point.reject("value-missing", "name"));
        } else {
            point.reject("kind-unknown", "kind");
        }
    }

    /** A number that has to be there; otherwise the point is rejected. */
    static double number(StatedPoint point, JsonTree value, String field) {
        OptionalDouble number = value.number();
        if (number.isEmpty()) {
            point.reject(value.isPresent() ? "value-not-a-number" : "value-missing", field);
        }
        return number.orElse(Double.NaN);
    }
}
