package datapunk.lake.formats.vobject;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An event, a person, an alarm or a time zone: everything between {@code BEGIN} and {@code END}. */
public final class Component {
    /** Most characters of text of one component; a person has a few hundred. */
    private static final int MOST = 1 << 22;

    /** Parameters that say only how a value is written. */
    private static final Set<String> WRITING = Set.of("ENCODING", "CHARSET", "VALUE", "LANGUAGE");

    private final String name;
    private final long position;
    private final List<Property> properties = new ArrayList<>();
    private final List<Component> children = new ArrayList<>();
    private long size;

    /** An empty one. @param name in upper case, such as {@code VEVENT}; @param position byte offset of its begin */
    public Component(String name, long position) {
        this.name = name;
        this.position = position;
        this.size = name.length();
    }

    /** Its name in upper case, such as {@code VEVENT}. */
    public String name() {
        return name;
    }

    /** Byte offset of its begin. */
    public long position() {
        return position;
    }

    /** Adds a property, if there is room. */
    public void add(Property property) {
        size += 100
                + property.group().length()
                + property.name().length()
                + property.value().length();
        property.parameters().forEach((key, value) -> size += 20 + key.length() + value.length());
        if (size < MOST) {
            properties.add(property);
        }
    }

    /** Adds a component within this one, if there is room. */
    public void add(Component child) {
        size += 100 + child.size;
        if (size < MOST) {
            children.add(child);
        }
    }

    /** Says in the report that it was cut, if it was. */
    public void reportIfCut(Sink sink) {
        if (size >= MOST) {
            sink.count("texts_cut");
            sink.assumed(
                    "Some contacts or appointments were too long, and only their beginning was kept. The limit is about 4 million characters.");
        }
    }

    /** The components within this one. */
    public List<Component> children() {
        return children;
    }

    /** Its properties in their order. */
    public List<Property> properties() {
        return properties;
    }

    /** Its properties with one of these names, in their order. */
    public List<Property> all(String... names) {
        var found = new ArrayList<Property>();
        for (Property property : properties) {
            if (List.of(names).contains(property.name())) {
                found.add(property);
            }
        }
        return found;
    }

    /** Its first property with this name that has a value. */
    public Optional<Property> first(String wanted) {
        for (Property property : properties) {
            if (property.name().equals(wanted) && !property.value().isBlank()) {
                return Optional.of(property);
            }
        }
        return Optional.empty();
    }

    /** The text of its first property with this name, or empty. */
    public String text(String wanted) {
        return first(wanted).map(Property::text).orElse("");
    }

    /** The beginning of its text, for people who look for what is wrong with it. */
    public String fragment() {
        var text = new StringBuilder("BEGIN:").append(name);
        for (Property property : properties) {
            if (text.length() < 300) {
                text.append('\n')
                        .append(property.name())
                        .append(':')
                        .append(
                                property.value(),
                                0,
                                Math.min(200, property.value().length()));
            }
        }
        return text.substring(0, Math.min(text.length(), 300)).replace('\0', ' ');
    }

    /**
     * Adds its properties to the attributes, by the names of the source. Several of one name are an array. A value with
     * parameters is an object. Of files only the size and the type are kept.
     *
     * @param without names that are not added
     * @param labels what the source calls the properties of a group, by group
     */
    public void addTo(AttributesBuilder attributes, Set<String> without, Map<String, String> labels) {
        var values = new LinkedHashMap<String, List<String>>();
        for (Property property : properties) {
            if (!without.contains(property.name()) && !property.value().isBlank()) {
                values.computeIfAbsent(property.name(), _ -> new ArrayList<>()).add(json(property, labels));
            }
        }
        for (Component child : children) {
            var inner = new AttributesBuilder();
            child.addTo(inner, Set.of(), Map.of());
            String json = inner.build();
            if (json != null) {
                values.computeIfAbsent(child.name, _ -> new ArrayList<>()).add(json);
            }
        }
        values.forEach((key, all) ->
                attributes.putJson(key, all.size() == 1 ? all.getFirst() : "[" + String.join(",", all) + "]"));
    }

    private static String json(Property property, Map<String, String> labels) {
        var object = new AttributesBuilder();
        if (property.isFile()) {
            file(property, object);
        } else {
            object.put("value", property.text());
        }
        int bare = object.length();
        property.parameters().forEach((key, value) -> {
            if (!WRITING.contains(key)) {
                object.put(key, value);
            }
        });
        String label = labels.get(property.group());
        if (label != null) {
            object.put("label", label);
        }
        boolean text = object.length() == bare && !property.isFile();
        String json = String.valueOf(object.build());
        return text ? json.substring("{\"value\":".length(), json.length() - 1) : json;
    }

    /** Three bytes are four characters of base64. */
    private static void file(Property property, AttributesBuilder object) {
        String value = property.value();
        int comma = property.isDataAddress() ? value.indexOf(',') : -1;
        if (comma > 0) {
            object.put("mediaType", value.substring("data:".length(), comma).replace(";base64", ""));
        }
        object.putJson("bytes", Long.toString((property.length() - comma - 1) * 3 / 4));
    }
}
