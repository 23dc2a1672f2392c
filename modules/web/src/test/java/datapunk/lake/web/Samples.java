package datapunk.lake.web;

import datapunk.lake.bus.search.HistoryQuery;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Fills every component of a record with a value derived from its name, so that a new component shows in a response. */
public enum Samples {
    /** Everything is present, and text needs escaping. */
    FULL,
    /** Optional values and texts are empty, and flags are reversed. Lists of records keep their element. */
    SPARSE;

    /** Creates a value of this type. */
    public Object create(Type type, String name) {
        if (type instanceof ParameterizedType generic) {
            return createContainer(generic.getRawType(), generic.getActualTypeArguments(), name);
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isEnum()) {
            List<Object> all = List.of(plain.getEnumConstants());
            return this == SPARSE
                    ? all.getFirst()
                    : all.stream()
                            .filter(one -> one.toString().contains("_"))
                            .findFirst()
                            .orElse(all.getLast());
        }
        return plain.isRecord() ? createRecord(plain) : createScalar(plain, name);
    }

    private Object createScalar(Class<?> type, String name) {
        int number = 2 + Math.floorMod(name.hashCode(), 97);
        boolean isFull = this == FULL;
        return switch (type.getSimpleName()) {
            case "String" -> isFull ? name + (List.of("name", "title").contains(name) ? "\"\\\n</é😀" : "") : "";
            case "boolean" -> isFull == (number % 2 == 0);
            case "int", "Integer", "Number" -> number;
            case "OptionalInt" -> isFull ? OptionalInt.of(number) : OptionalInt.empty();
            case "long", "Long" -> isFull ? 5_000_000_000L + number : 0L;
            case "double" -> isFull ? number + 0.45678 : 0.0;
            case "OptionalLong" -> isFull ? OptionalLong.of(number) : OptionalLong.empty();
            case "OptionalDouble" -> isFull ? OptionalDouble.of(number + 0.45678) : OptionalDouble.empty();
            case "Instant" -> Instant.ofEpochSecond(number, isFull ? 123_456_000 : 0);
            case "Duration" -> Duration.ofSeconds(number, 123_456_000);
            case "LocalDate" -> LocalDate.ofEpochDay(number);
            case "UUID" -> new UUID(0, number);
            case "ZoneId" -> ZoneId.of("Europe/Zurich");
            case "URI" -> URI.create("https://user:secret@hooks.example/");
            default -> throw new IllegalArgumentException("There is no sample of " + type + ".");
        };
    }

    private Object createContainer(Type container, Type[] arguments, String name) {
        if (container.equals(List.class)
                && arguments[0] instanceof Class<?> type
                && type.isInterface()
                && type.isSealed()) {
            return Stream.of(type.getPermittedSubclasses())
                    .map(this::createRecord)
                    .toList();
        }
        Object element = create(arguments[0], name);
        if (container.equals(Optional.class)) {
            return Optional.of(element).filter(_ -> this == FULL);
        }
        if (container.equals(Map.class)) {
            return this == FULL ? Map.of(element, create(arguments[1], name)) : Map.of();
        }
        List<Object> elements = this == FULL || element instanceof Record ? List.of(element) : List.of();
        return container.equals(Set.class) ? Set.copyOf(elements) : elements;
    }

    /** The sides of a comparison and a related query stay empty, so that the sample of a question ends. */
    private Object createPart(RecordComponent part) {
        if (part.getDeclaringRecord().equals(HistoryQuery.class)) {
            if (part.getName().equals("sides")) {
                return List.of();
            }
            if (part.getName().equals("relation")) {
                return Optional.empty();
            }
        }
        return create(part.getGenericType(), part.getName());
    }

    private Object createRecord(Class<?> type) {
        List<RecordComponent> parts = List.of(type.getRecordComponents());
        try {
            return type.getConstructor(
                            parts.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(parts.stream().map(this::createPart).toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("Cannot create a sample of " + type + ".", e);
        }
    }
}
