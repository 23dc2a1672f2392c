package datapunk.lake.bus.json;

import io.vertx.core.json.JsonObject;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a record as a JSON object with one field for each component. An empty optional is null, times are ISO 8601,
 * enum constants are lower case, and sets and maps are sorted. Jackson Databind is not used, because loading it would
 * delay the first response, or a command, by about 0.4 s.
 *
 * <p>Never pass a record that holds a secret, and pin each response in {@code PinnedResponsesTest}.
 */
public final class RecordJson {
    private static final JsonField PLAIN = Objects.requireNonNull(
            Plain.class.getRecordComponents()[0].getAccessor().getAnnotation(JsonField.class));
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            Stream<Method> annotated = Stream.of(type.getDeclaredMethods())
                    .filter(method -> method.isAnnotationPresent(JsonField.class))
                    .sorted(Comparator.comparing(Method::getName));
            return Stream.concat(Stream.of(type.getRecordComponents()).map(RecordComponent::getAccessor), annotated)
                    .distinct()
                    .map(RecordJson::describe)
                    .filter(field -> !field.form().hidden())
                    .toList();
        }
    };

    private record Plain(@JsonField int defaults) {}

    private record Field(Method accessor, String parent, String name, JsonField form) {}

    private RecordJson() {}

    /** Writes a new object, to which the caller may add fields. */
    public static JsonObject write(Record record) {
        var json = new JsonObject();
        for (Field field : FIELDS.get(record.getClass())) {
            Object value = convert(read(record, field.accessor()), field.form());
            if (field.form().inline() && value instanceof JsonObject nested) {
                json.mergeIn(nested);
            } else if (!field.form().omitEmpty() || !isEmpty(value)) {
                Object parent = field.parent().isEmpty()
                        ? json
                        : json.getMap().computeIfAbsent(field.parent(), _ -> new JsonObject());
                ((JsonObject) parent).put(field.name(), value);
            }
        }
        return json;
    }

    /** Returns the name of a constant in the API. */
    public static String toCode(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static Field describe(Method accessor) {
        accessor.setAccessible(true);
        JsonField form = Objects.requireNonNullElse(accessor.getAnnotation(JsonField.class), PLAIN);
        String path = form.value().isEmpty() ? accessor.getName() : form.value();
        int dot = path.indexOf('.');
        return new Field(accessor, path.substring(0, Math.max(0, dot)), path.substring(dot + 1), form);
    }

    private static @Nullable Object read(Record record, Method accessor) {
        try {
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot read " + accessor + ".", e);
        }
    }

    private static boolean isEmpty(@Nullable Object value) {
        return value == null || value.equals(false) || value.equals("") || value.equals(List.of());
    }

    private static @Nullable Object convert(@Nullable Object value, JsonField form) {
        return switch (value) {
            case null -> null;
            case Long millis when form.time() -> Instant.ofEpochMilli(millis).toString();
            case Instant time when form.time() -> convert(time.toEpochMilli(), form);
            case Double number
            when form.decimals() > 0 ->
                Math.round(number * Math.pow(10, form.decimals())) / Math.pow(10, form.decimals());
            case String _, Number _, Boolean _ -> value;
            case Instant _, LocalDate _, ZoneId _, UUID _ -> value.toString();
            case Enum<?> constant -> form.hyphens() ? toCode(constant).replace('_', '-') : toCode(constant);
            case Optional<?> optional -> convert(optional.orElse(null), form);
            case OptionalInt number -> number.isPresent() ? number.getAsInt() : null;
            case OptionalLong number -> number.isPresent() ? convert(number.getAsLong(), form) : null;
            case OptionalDouble number -> number.isPresent() ? convert(number.getAsDouble(), form) : null;
            case JsonValue custom -> custom.toJson();
            case Record record -> write(record);
            case List<?> list ->
                list.stream().map(element -> convert(element, form)).toList();
            case Set<?> set -> convert(set.stream().sorted().toList(), form);
            case Map<?, ?> map -> {
                var json = new JsonObject();
                new TreeMap<>(map)
                        .forEach((key, element) ->
                                json.put(String.valueOf(convert(key, PLAIN)), convert(element, form)));
                yield json;
            }
            default -> throw new IllegalArgumentException("Cannot write " + value.getClass() + " as JSON.");
        };
    }
}
