package datapunk.lake.web.share;

import datapunk.lake.bus.Fault;
import datapunk.lake.web.api.Params;
import datapunk.lake.web.problem.JsonBody;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.DateTimeException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reads the fields of a JSON body. Unknown ones are refused, because a misspelt field could share too much. */
final class BodyFields {
    private static final Pattern LINE = Pattern.compile("[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]{0,100}");

    private final JsonObject body;

    /** Fails with {@code body-malformed} if the body has any other than these fields. */
    BodyFields(RoutingContext ctx, String... allowed) {
        this.body = JsonBody.of(ctx);
        for (String field : body.fieldNames()) {
            if (!List.of(allowed).contains(field)) {
                throw malformed("The field \"" + Params.brief(field) + "\" is unknown. Use only these: "
                        + String.join(", ", allowed) + ".");
            }
        }
    }

    /**
     * The value of a field, unless it is absent or null.
     *
     * @param expected completes the sentence "The field must be"
     */
    <T> Optional<T> find(String field, Class<T> type, String expected, Predicate<T> isValid) {
        return Optional.ofNullable(body.getValue(field))
                .map(value -> Optional.of(value)
                        .filter(type::isInstance)
                        .map(type::cast)
                        .filter(isValid)
                        .orElseThrow(() -> invalid(field, expected)));
    }

    /** A field that a function parses from text. */
    <T> Optional<T> parse(String field, String expected, Function<String, T> parser) {
        try {
            return find(field, String.class, expected, _ -> true).map(parser);
        } catch (DateTimeException _) {
            throw invalid(field, expected);
        }
    }

    Optional<Boolean> findFlag(String field) {
        return find(field, Boolean.class, "true or false", _ -> true);
    }

    /** One line of text, without white space around it. */
    Optional<String> findLine(String field) {
        String expected = "text of at most 100 characters, without control characters";
        return find(
                        field,
                        String.class,
                        expected,
                        text -> LINE.matcher(text.strip()).matches())
                .map(String::strip);
    }

    /** The ID in the path of a request. */
    static UUID readId(RoutingContext ctx, Fault unknown) {
        try {
            return UUID.fromString(Params.path(ctx, "id"));
        } catch (IllegalArgumentException _) {
            throw unknown.exception();
        }
    }

    static RuntimeException invalid(String field, String expected) {
        return malformed("The field " + field + " must be " + expected + ".");
    }

    static RuntimeException malformed(String detail) {
        return Fault.user("body-malformed", detail).exception();
    }
}
