package datapunk.lake.acceptance.isolation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;

/**
 * An operation of the OpenAPI document.
 *
 * @param name its method and path, such as {@code GET /api/places/{id}}
 * @param access its value of {@code x-access}
 */
record Operation(String name, String access) {
    private static final Set<String> NOT_METHODS = Set.of("parameters", "summary", "description", "servers");

    /** All operations, in the order of the document. */
    static final List<Operation> ALL = read();

    private static final Pattern QUERY = Pattern.compile("\\?.*");
    private static final Pattern PARAMETER = Pattern.compile("\\{[^}]*}");
    private static final Map<String, Operation> BY_SHAPE =
            ALL.stream().collect(Collectors.toMap(one -> shape(one.name), one -> one, (first, _) -> first));

    private static List<Operation> read() {
        try (InputStream yaml = Operation.class.getResourceAsStream("/datapunk/lake/web/openapi.yaml")) {
            Map<String, Map<String, Map<String, Object>>> document = new Yaml().load(yaml);
            var all = new ArrayList<Operation>();
            Objects.requireNonNull(document.get("paths"))
                    .forEach((path, item) -> item.forEach((method, value) -> {
                        if (!NOT_METHODS.contains(method) && value instanceof Map<?, ?> fields) {
                            all.add(new Operation(
                                    method.toUpperCase(Locale.ROOT) + " " + path,
                                    String.valueOf(fields.get("x-access"))));
                        }
                    }));
            return List.copyOf(all);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The operation that a request calls. */
    static Operation of(Request request) {
        return Optional.ofNullable(BY_SHAPE.get(shape(request.line())))
                .orElseThrow(() -> new AssertionError("openapi.yaml has no operation for " + request.line()));
    }

    /** Whether a request has this method and path, with a placeholder for each parameter. */
    boolean isCalledBy(Request request) {
        return shape(name).equals(shape(request.line()));
    }

    private static String shape(String line) {
        return PARAMETER.matcher(QUERY.matcher(line).replaceFirst("")).replaceAll("{}");
    }

    /** Whether every member is refused. */
    boolean isRestricted() {
        return access.equals("owner") || access.equals("local") || access.equals("shard");
    }
}
