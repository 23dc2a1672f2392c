package datapunk.lake.web.search;

import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.Params;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.MultiMap;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects parameters from the URL and a JSON body. Unknown and repeated ones are refused. */
final class SearchParams {
    /** The only parameter that may be repeated. */
    static final String KIND = "kind";

    private final List<String> names;
    private final MultiMap values = MultiMap.caseInsensitiveMultiMap();

    private SearchParams(List<String> names) {
        this.names = names;
    }

    /** Reads the parameters with these names. */
    static MultiMap of(RoutingContext ctx, List<String> names) {
        var params = new SearchParams(names);
        params.addUrl(ctx.request().uri());
        if (ctx.body().available()) {
            BodyFields.read(ctx).json().forEach(field -> params.addField(field.getKey(), field.getValue()));
        }
        return params.values;
    }

    /** Reads the parameters with these names from an object alone. */
    static MultiMap of(JsonObject fields, List<String> names) {
        var params = new SearchParams(names);
        fields.forEach(field -> params.addField(field.getKey(), field.getValue()));
        return params.values;
    }

    /** Vert.x would split a query at a semicolon, and garble unescaped or invalid UTF-8 without an error. */
    private void addUrl(String uri) {
        QueryStringDecoder.builder()
                .charset(StandardCharsets.ISO_8859_1)
                .semicolonIsNormalChar(true)
                .build(uri)
                .parameters()
                .forEach((name, texts) -> texts.forEach(text -> add(name, utf8(name, text))));
    }

    private static String utf8(String name, String bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes.getBytes(StandardCharsets.ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException e) {
            throw Params.malformed(Params.brief(name), "is not valid UTF-8. Percent-encode the text as UTF-8.");
        }
    }

    private void addField(String name, @Nullable Object value) {
        switch (value) {
            case null -> {}
            case JsonArray list when name.equals(KIND) -> list.forEach(kind -> addField(name, kind));
            case JsonArray _, JsonObject _ ->
                throw Params.malformed(Params.brief(name), "must be a string, a number or a boolean.");
            default -> add(name, value.toString());
        }
    }

    private void add(String name, String value) {
        if (!names.contains(name)) {
            throw Params.malformed(
                    "\"" + Params.brief(name) + "\"",
                    "is unknown. Use " + String.join(", ", names) + ". In a URL, write a literal & as %26.");
        }
        if (values.contains(name) && !name.equals(KIND)) {
            throw Params.malformed(name, "was given more than once.");
        }
        if (value.indexOf('\0') >= 0) {
            throw Params.malformed(name, "must not contain a NUL character.");
        }
        values.add(name, value);
    }
}
