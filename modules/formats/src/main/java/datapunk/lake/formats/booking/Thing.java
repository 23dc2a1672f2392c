package datapunk.lake.formats.booking;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An object of JSON or an item of microdata. Each property has any number of texts and things, so that a value and a
 * list of values are read alike. Names are compared without case and without a prefix such as {@code schema:}.
 */
final class Thing {
    private static final Thing NONE = new Thing();

    private final Map<String, List<Object>> properties = new LinkedHashMap<>();

    /** Adds a text or a thing. A blank text is left out. */
    void add(String name, Object value) {
        if (!(value instanceof String text && text.isBlank())) {
            properties.computeIfAbsent(shorten(name), _ -> new ArrayList<>()).add(value);
        }
    }

    /** Adds the properties of another thing that this one lacks. */
    void complete(Thing other) {
        other.properties.forEach((name, values) -> properties.putIfAbsent(name, new ArrayList<>(values)));
    }

    Set<String> listNames() {
        return properties.keySet();
    }

    /** Lists its types in lower case and without their vocabulary, such as {@code flightreservation}. */
    List<String> listTypes() {
        return listValues("@type", "type").stream()
                .filter(String.class::isInstance)
                .flatMap(types -> Stream.of(types.toString().strip().split("\\s+")))
                .map(Thing::shorten)
                .toList();
    }

    /** Lists the things of these properties. A text stands for a thing with that name. */
    List<Thing> listThings(String... names) {
        return listValues(names).stream()
                .map(value -> value instanceof Thing thing ? thing : createNamed(value))
                .toList();
    }

    /** Lists the things of a property without its texts. */
    List<Thing> listNested(String name) {
        return listValues(name).stream()
                .filter(Thing.class::isInstance)
                .map(Thing.class::cast)
                .toList();
    }

    /** Returns the first thing of these properties, or an empty one. */
    Thing getThing(String... names) {
        return listThings(names).stream().findFirst().orElse(NONE);
    }

    /** Returns the first text of these properties, or an empty one. A thing stands for its value or name. */
    String getText(String... names) {
        return listValues(names).stream()
                .flatMap(value ->
                        value instanceof Thing thing ? thing.listValues("@value", "name").stream() : Stream.of(value))
                .map(value -> value instanceof Thing inner
                        ? inner.getOwnText("@value")
                        : value.toString().strip())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    private String getOwnText(String name) {
        return listValues(name).stream()
                .filter(String.class::isInstance)
                .map(Object::toString)
                .findFirst()
                .orElse("");
    }

    /** Lists the texts and things of these properties. */
    List<Object> listValues(String... names) {
        return Stream.of(names)
                .flatMap(name -> properties.getOrDefault(name.toLowerCase(Locale.ROOT), List.of()).stream())
                .toList();
    }

    private static Thing createNamed(Object name) {
        var thing = new Thing();
        thing.add("name", name);
        return thing;
    }

    private static String shorten(String name) {
        String plain = name.strip();
        plain = plain.endsWith("/") ? plain.substring(0, plain.length() - 1) : plain;
        int prefix = Math.max(plain.lastIndexOf('/'), Math.max(plain.lastIndexOf(':'), plain.lastIndexOf('#')));
        return plain.substring(prefix + 1).toLowerCase(Locale.ROOT);
    }
}
