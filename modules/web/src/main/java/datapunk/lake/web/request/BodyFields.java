package datapunk.lake.web.request;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.DateTimeException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a JSON body. By default null counts as absent, and a mistake fails with {@code body-malformed}
 * and a sentence that names the field. Instances are immutable.
 */
public final class BodyFields {
    private static final Fault NO_OBJECT =
            describe("The body must be a JSON object. See /api/openapi.yaml for its fields.");
    private static final Pattern LINE = Pattern.compile("[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]{0,100}");
    private static final Map<Class<?>, String> EXPECTED = Map.of(
            String.class,
            "a string",
            Boolean.class,
            "true or false",
            Integer.class,
            "a whole number",
            Long.class,
            "a whole number",
            Number.class,
            "a number",
            JsonArray.class,
            "a list");
    private static final Wording STANDARD =
            (field, expected) -> describe("The field " + field + " must be " + expected + ".");

    private final JsonObject json;
    private final Wording wording;
    private final boolean refusesNull;

    /** Describes a field that is missing or has an invalid value. */
    public interface Wording {
        /** Creates the fault; {@code expected} completes the sentence "The field must be". */
        Fault describeInvalid(String field, String expected);
    }

    private record Usage(Fault fault) implements Wording {
        @Override
        public Fault describeInvalid(String field, String expected) {
            return fault;
        }
    }

    /** Reads an object that is already parsed. */
    public BodyFields(JsonObject json) {
        this(json, STANDARD, false);
    }

    private BodyFields(JsonObject json, Wording wording, boolean refusesNull) {
        this.json = json;
        this.wording = wording;
        this.refusesNull = refusesNull;
    }

    /** Reads the object that {@link JsonBody} has received. */
    public static BodyFields read(RoutingContext ctx) {
        return read(ctx.body().buffer(), NO_OBJECT).explain(STANDARD);
    }

    /** Reads an object, and answers every mistake with the same fault. */
    public static BodyFields read(@Nullable Buffer body, Fault usage) {
        return decode(() -> body == null || body.length() == 0 ? null : Json.decodeValue(body), usage);
    }

    /** Does the same, but replaces invalid UTF-8 instead of refusing it. */
    public static BodyFields readAsText(RoutingContext ctx, Fault usage) {
        return decode(() -> Json.decodeValue(Objects.toString(ctx.body().asString(), "")), usage);
    }

    /** Reads an empty body as an object without fields. */
    public static BodyFields readOptional(RoutingContext ctx) {
        return ctx.body().isEmpty() ? new BodyFields(new JsonObject()) : read(ctx);
    }

    private static BodyFields decode(Supplier<@Nullable Object> decoder, Fault usage) {
        try {
            if (decoder.get() instanceof JsonObject object) {
                return new BodyFields(object, new Usage(usage), false);
            }
        } catch (DecodeException _) {
            throw usage.exception();
        }
        throw usage.exception();
    }

    /** Returns a reader that answers every mistake with this sentence. */
    public BodyFields explain(String usage) {
        return explain(new Usage(describe(usage)));
    }

    /** Returns a reader that describes invalid fields in other words. */
    public BodyFields explain(Wording other) {
        return new BodyFields(json, other, refusesNull);
    }

    /** Returns a reader for which null is an invalid value. */
    public BodyFields refuseNull() {
        return new BodyFields(json, wording, true);
    }

    /** Refuses all other fields, so that a misspelt one is not silently ignored. */
    public BodyFields allow(String... fields) {
        return allow(
                List.of(fields),
                field -> wording instanceof Usage usage
                        ? usage.fault()
                        : describe("The field \"" + Params.brief(field) + "\" is unknown. Use only these: "
                                + String.join(", ", fields) + "."));
    }

    /** Does the same with the route's own fault. */
    public BodyFields allow(Collection<String> fields, Function<String, Fault> unknown) {
        for (String field : json.fieldNames()) {
            if (!fields.contains(field)) {
                throw unknown.apply(field).exception();
            }
        }
        return this;
    }

    /** Returns the whole object. */
    public JsonObject json() {
        return json;
    }

    /** Finds an optional field of this type. */
    public <T> Optional<T> find(String field, Class<T> type) {
        return find(field, type, _ -> true);
    }

    /** Finds an optional field with a condition, which the usage sentence must explain. */
    public <T> Optional<T> find(String field, Class<T> type, Predicate<T> isValid) {
        return find(field, type, describeType(type), isValid);
    }

    /** Finds an optional field; {@code expected} completes the sentence "The field must be". */
    public <T> Optional<T> find(String field, Class<T> type, String expected, Predicate<T> isValid) {
        Object value = json.getValue(field);
        if (value == null && !(refusesNull && json.containsKey(field))) {
            return Optional.empty();
        }
        return Optional.of(Optional.ofNullable(value)
                .map(given -> type == Long.class && given instanceof Integer small ? Long.valueOf(small) : given)
                .filter(type::isInstance)
                .map(type::cast)
                .filter(isValid)
                .orElseThrow(() -> wording.describeInvalid(field, expected).exception()));
    }

    /** Reads a required field of this type. */
    public <T> T require(String field, Class<T> type) {
        return require(field, type, _ -> true);
    }

    /** Reads a required field with a condition, which the usage sentence must explain. */
    public <T> T require(String field, Class<T> type, Predicate<T> isValid) {
        return find(field, type, isValid)
                .orElseThrow(
                        () -> wording.describeInvalid(field, describeType(type)).exception());
    }

    /** Finds a date or a time. */
    public <T> Optional<T> parse(String field, String expected, Function<String, T> parser) {
        try {
            return find(field, String.class, expected, _ -> true).map(parser);
        } catch (DateTimeException _) {
            throw wording.describeInvalid(field, expected).exception();
        }
    }

    /** Finds one line of text, without white space around it. */
    public Optional<String> findLine(String field) {
        String expected = "text of at most 100 characters, without control characters";
        Predicate<String> isLine = text -> LINE.matcher(text.strip()).matches();
        return find(field, String.class, expected, isLine).map(String::strip);
    }

    /** Creates the standard exception for an invalid field. */
    public static FaultException invalid(String field, String expected) {
        return STANDARD.describeInvalid(field, expected).exception();
    }

    /** Creates the exception for any other mistake. */
    public static FaultException malformed(String detail) {
        return describe(detail).exception();
    }

    /** Creates the fault {@code body-malformed}. */
    public static Fault describe(String detail) {
        return Fault.user("body-malformed", detail);
    }

    private static String describeType(Class<?> type) {
        return EXPECTED.getOrDefault(type, "an object");
    }
}
