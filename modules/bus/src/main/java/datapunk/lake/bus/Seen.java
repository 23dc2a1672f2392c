package datapunk.lake.bus;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The values that an edit expects to replace. Whoever stores the edit checks them in the same transaction.
 *
 * @param json an object with any fields of the edit's target
 */
public record Seen(String json) implements BusMessage {
    /** The field of a request that has the values. */
    public static final String FIELD = "seen";

    /** Expects nothing, so that the edit replaces whatever is stored. */
    public static final Seen NOTHING = new Seen("{}");

    /** Responses round positions, in degrees, by less than this. */
    private static final double TOLERANCE = 1e-6;

    /** Removes the field from a request's object, and returns its values. */
    public static Seen takeFrom(JsonObject request) {
        return switch (request.remove(FIELD)) {
            case null -> NOTHING;
            case JsonObject values -> new Seen(values.encode());
            default -> throw refuse("The field seen must be an object with the values that the edit replaces.");
        };
    }

    /** Whether there is nothing to check. */
    public boolean isEmpty() {
        return equals(NOTHING);
    }

    /** Throws {@code edit-conflict} if a field is stored with neither the value that was seen nor the one that is wanted. */
    public void check(JsonObject stored, JsonObject wanted) {
        var seen = new JsonObject(json);
        if (!stored.fieldNames().containsAll(seen.fieldNames())) {
            throw refuse("The field seen can only have these fields: " + String.join(", ", stored.fieldNames()) + ".");
        }
        for (String field : seen.fieldNames()) {
            Object value = stored.getValue(field);
            boolean isWanted = wanted.containsKey(field) && isSame(value, wanted.getValue(field));
            if (!isWanted && !isSame(value, seen.getValue(field))) {
                throw describeConflict(stored);
            }
        }
    }

    /** Creates the fault of an edit that would replace these values unseen. */
    public static FaultException describeConflict(JsonObject stored) {
        String detail = "This was changed in the meantime, so nothing was saved. The field current has the stored"
                + " values. To replace them, send them as seen.";
        return new Fault(Fault.Category.USER, "edit-conflict", detail, stored.encode()).exception();
    }

    private static FaultException refuse(String detail) {
        return Fault.user("body-malformed", detail).exception();
    }

    /** Null and the empty string both mean that there is no value. */
    private static boolean isSame(@Nullable Object first, @Nullable Object second) {
        if (first instanceof Number a && second instanceof Number b) {
            return Math.abs(a.doubleValue() - b.doubleValue()) < TOLERANCE;
        }
        if (first instanceof JsonArray a && second instanceof JsonArray b) {
            return a.size() == b.size()
                    && IntStream.range(0, a.size()).allMatch(i -> isSame(a.getValue(i), b.getValue(i)));
        }
        if (first instanceof JsonObject a && second instanceof JsonObject b) {
            return a.fieldNames().equals(b.fieldNames())
                    && a.fieldNames().stream().allMatch(field -> isSame(a.getValue(field), b.getValue(field)));
        }
        return Objects.requireNonNullElse(first, "").equals(Objects.requireNonNullElse(second, ""));
    }
}
