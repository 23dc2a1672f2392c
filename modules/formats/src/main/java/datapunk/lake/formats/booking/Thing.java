package datapunk.lake.formats.booking;

import datapunk.lake.formats.limit.ItemBudget;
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
 *
 * <p>References let many things share one, so each value is paid for whenever it is added or read.
 */
final class Thing {
    /** What a character costs each time that it is read, because it is then searched for tags and links. */
    static final int READING_COST = 16;

    private static final int LOOKUP_BYTES = 32;

    private final ItemBudget budget;

    private final Map<String, List<Object>> properties = new LinkedHashMap<>();

    Thing(ItemBudget budget) {
        this.budget = budget;
        budget.spendOnObjects(1);
    }

    /** The budget of the item that it is from. */
    ItemBudget getBudget() {
        return budget;
    }

    /** Adds a text or a thing. A blank text is left out. */
    void add(String name, Object value) {
        budget.spend(ItemBudget.OBJECT_BYTES + name.length() + measure(value));
        if (!(value instanceof String text && text.isBlank())) {
            properties.computeIfAbsent(shorten(name), _ -> new ArrayList<>(1)).add(value);
        }
    }

    /** Adds the properties of another thing that this one lacks. */
    void complete(Thing other) {
        other.properties.forEach((name, values) -> {
            budget.spend(ItemBudget.OBJECT_BYTES + name.length() + (long) LOOKUP_BYTES * values.size());
            properties.putIfAbsent(name, new ArrayList<>(values));
        });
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
        return listThings(names).stream().findFirst().orElseGet(() -> new Thing(budget));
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
        List<Object> values = new ArrayList<>();
        for (String name : names) {
            values.addAll(properties.getOrDefault(name.toLowerCase(Locale.ROOT), List.of()));
        }
        budget.spend(LOOKUP_BYTES);
        values.forEach(value -> budget.spend(LOOKUP_BYTES + READING_COST * measure(value)));
        return values;
    }

    private static long measure(Object value) {
        return value instanceof String text ? text.length() : 0;
    }

    private Thing createNamed(Object name) {
        var thing = new Thing(budget);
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
