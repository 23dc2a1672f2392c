package datapunk.lake.formats.live;

import com.fasterxml.jackson.core.JsonPointer;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.SpeedUnit;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Where the fields of the push API are in the JSON of a webhook, as JSON Pointers (RFC 6901). The code of a measured
 * kind, such as {@code temperature}, is a field too, and any other name becomes an attribute. If {@code records} points
 * to an array, then pointers into its first item hold for each of its items.
 */
final class Mapping {
    static final String RECORDS = "records";

    private static final Set<String> OF_POSITION = Set.of("speed", "altitude", "battery");

    private final String records;
    private final Map<String, JsonPointer> ofMessage = new TreeMap<>();
    private final Map<String, JsonPointer> ofItem = new TreeMap<>();
    private final Map<String, ObservationKind> measured = new TreeMap<>();

    /** What is no pointer points to nothing. */
    Mapping(Map<String, String> pointers) {
        records = pointers.getOrDefault(RECORDS, "");
        String first = records + "/0";
        pointers.forEach((field, pointer) -> {
            if (!records.isEmpty() && pointer.startsWith(first + "/")) {
                ofItem.put(field, JsonPointer.compile(pointer.substring(first.length())));
            } else if (pointer.startsWith("/") && !field.equals(RECORDS)) {
                ofMessage.put(field, JsonPointer.compile(pointer));
            }
            Optional.ofNullable(PushRecord.MEASURED.get(field)).ifPresent(kind -> measured.put(field, kind));
        });
    }

    void read(JsonTree message, Elements elements) {
        elements.speaks(App.WEBHOOK);
        if (!records.startsWith("/")) {
            item(message, message, elements);
        } else if (at(message, JsonPointer.compile(records)) instanceof JsonTree.ArrayNode(var items)) {
            items.forEach(item -> item(message, item, elements));
        } else {
            elements.rejectNext("value-missing", records, Elements.fragment(message));
        }
    }

    private void item(JsonTree message, JsonTree item, Elements elements) {
        var fields = new Fields(item, JsonTree.emptyObject());
        ofMessage.forEach((field, pointer) -> fields.put(field, at(message, pointer)));
        ofItem.forEach((field, pointer) -> fields.put(field, at(item, pointer)));
        var point = new StatedPoint(fields, elements);
        if (maps("time")) {
            point.requireTime();
        }
        boolean placed = maps("lat") || maps("lon");
        Map<ObservationKind, Double> values = new EnumMap<>(ObservationKind.class);
        measured.forEach((field, kind) -> {
            if (fields.has(field) && !(placed && OF_POSITION.contains(field))) {
                values.put(kind, PushRecord.number(point, fields.take(field), field));
            }
        });
        values.computeIfPresent(
                ObservationKind.SPEED,
                (_, speed) -> elements.speedUnitOr(SpeedUnit.METRES_PER_SECOND).toMetresPerSecond(speed));
        if (placed || maps("kind")) {
            PushRecord.emit(point, fields, elements);
        } else if (values.isEmpty()) {
            point.reject("value-missing", "");
        }
        Span span = point.takeSpan();
        values.forEach((kind, value) -> point.measure(kind, span, value));
    }

    private boolean maps(String field) {
        return ofMessage.containsKey(field) || ofItem.containsKey(field);
    }

    private static JsonTree at(JsonTree root, JsonPointer pointer) {
        JsonTree tree = root;
        for (JsonPointer rest = pointer; !rest.matches(); rest = rest.tail()) {
            int index = rest.getMatchingIndex();
            tree = index >= 0 && index < tree.items().size()
                    ? tree.items().get(index)
                    : tree.get(rest.getMatchingProperty());
        }
        return tree;
    }
}
