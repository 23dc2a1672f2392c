package datapunk.lake.bus.search;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts between the sides of a comparison, which are complete questions, and its JSON, which states shared fields
 * once. The total distances by bicycle and by car in 2022 become:
 *
 * <pre>{@code
 * {"operation": "compare", "subject": "moves", "measure": "distance", "from": "2022-01-01", "to": "2022-12-31",
 *  "sides": [{"mode": "cycle"}, {"mode": "car"}]}
 * }</pre>
 *
 * <p>A side names its operation unless it is {@code total}. The comparison has the subject of its first side.
 */
public final class ComparedSides {
    /** The most sides of a comparison. */
    public static final int MAX_SIDES = 4;

    private static final String OPERATION = "operation";

    private ComparedSides() {}

    /** Returns the comparison of some questions. */
    public static HistoryQuery compare(List<HistoryQuery> sides) {
        Map<String, Object> shared = writeFields(sides.getFirst());
        for (HistoryQuery side : sides) {
            shared.entrySet().retainAll(writeFields(side).entrySet());
        }
        if (sides.stream().map(HistoryQuery::relation).distinct().count() > 1) {
            // A part of a relation is no valid question.
            shared.keySet().removeAll(HistoryQueryReader.RELATION_NAMES);
        }
        shared.put(OPERATION, RecordJson.toCode(Operation.TOTAL));
        shared.put("subject", RecordJson.toCode(sides.getFirst().subject()));
        HistoryQuery base = new HistoryQueryReader(
                        name -> Optional.ofNullable(shared.get(name)).map(HistoryQueryReader::toParameter))
                .read();
        return addSides(base, sides);
    }

    static HistoryQuery addSides(HistoryQuery base, List<HistoryQuery> sides) {
        return new HistoryQuery(
                Operation.COMPARE,
                base.subject(),
                base.measure(),
                base.by(),
                base.from(),
                base.to(),
                base.time(),
                base.conditions(),
                base.limits(),
                base.relation(),
                sides);
    }

    static List<Map<String, Object>> listDifferences(HistoryQuery comparison) {
        if (comparison.sides().isEmpty()) {
            return List.of();
        }
        Map<String, Object> shared = writeFields(addSides(comparison, List.of()));
        shared.put(OPERATION, RecordJson.toCode(Operation.TOTAL));
        return comparison.sides().stream()
                .map(side -> {
                    Map<String, Object> own = writeFields(side);
                    own.entrySet().removeAll(shared.entrySet());
                    return own;
                })
                .toList();
    }

    private static Map<String, Object> writeFields(HistoryQuery query) {
        Map<String, Object> fields = new HashMap<>(RecordJson.write(query).getMap());
        fields.replaceAll((_, value) -> value instanceof JsonObject related ? related.getMap() : value);
        return fields;
    }
}
