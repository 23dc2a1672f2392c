package datapunk.lake.web.openapi;

import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names a request by its operation in the OpenAPI document, such as {@code GET /in/{key}}. Nothing that a client sends
 * becomes part of a name, so names are safe as labels and in traces.
 */
public final class RouteNames {
    private static final String OTHER = "other";
    private static final String VARIABLE = "/";
    private static final Pattern LINE = Pattern.compile("  (/\\S*):|    (get|head|post|put|patch|delete):");
    private static final Node ROOT = read();

    private record Node(Map<String, Node> children, Map<HttpMethod, String> names) {
        Node() {
            this(new HashMap<>(), new HashMap<>());
        }
    }

    private RouteNames() {}

    /** The name of a request for this URI, which may have a query. */
    public static String of(HttpMethod method, String uri) {
        int query = uri.indexOf('?');
        String name = uri.startsWith("/") ? find(ROOT, method, uri, 1, query < 0 ? uri.length() : query) : null;
        if (name != null) {
            return name;
        }
        return method.equals(HttpMethod.GET) && !uri.startsWith("/api/") ? "GET /*" : OTHER;
    }

    private static @Nullable String find(@Nullable Node node, HttpMethod method, String uri, int start, int end) {
        if (node == null) {
            return null;
        }
        if (start >= end) {
            return node.names().get(method);
        }
        int slash = uri.indexOf('/', start);
        int stop = slash < 0 || slash > end ? end : slash;
        String name = find(node.children().get(uri.substring(start, stop)), method, uri, stop + 1, end);
        return name != null ? name : find(node.children().get(VARIABLE), method, uri, stop + 1, end);
    }

    private static Node read() {
        var root = new Node();
        String path = "";
        for (String text : document().lines().toList()) {
            Matcher line = LINE.matcher(text);
            if (line.matches() && line.group(1) != null) {
                path = line.group(1);
            } else if (line.matches()) {
                Node node = root;
                for (String part : path.substring(1).split("/", -1)) {
                    node = node.children().computeIfAbsent(part.startsWith("{") ? VARIABLE : part, _ -> new Node());
                }
                String method = line.group(2).toUpperCase(Locale.ROOT);
                node.names().put(HttpMethod.valueOf(method), method + " " + path);
            }
        }
        return root;
    }

    private static String document() {
        try (InputStream in =
                Objects.requireNonNull(RouteNames.class.getResourceAsStream("/datapunk/lake/web/openapi.yaml"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
