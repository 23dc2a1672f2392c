package datapunk.lake.web.export;

import com.github.mangstadt.vinnie.SyntaxStyle;
import com.github.mangstadt.vinnie.VObjectParameters;
import com.github.mangstadt.vinnie.io.VObjectPropertyValues;
import com.github.mangstadt.vinnie.io.VObjectWriter;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes the lines of vCard and iCalendar, also from the attributes in which the readers keep the properties. */
final class ContentLines {
    static final String PRODUCT = "-//Datapunk//Lake//EN";

    /** The attributes that the lake adds itself have lower-case letters. */
    private static final Pattern PROPERTY = Pattern.compile("(?!(BEGIN|END)$)[A-Z0-9_-]+");

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\t\\n]]");
    private static final Pattern URI = Pattern.compile("(?i)(https?|mailto|tel|geo|urn):[^\\s\\\\]+");
    private static final Set<String> TEXTS = Set.of("SUMMARY", "DESCRIPTION", "LOCATION", "COMMENT", "NOTE", "FN");

    private final VObjectWriter out;
    private int groups;

    ContentLines(OutputStream target) {
        out = new VObjectWriter(
                new BufferedWriter(new OutputStreamWriter(target, StandardCharsets.UTF_8)), SyntaxStyle.NEW);
        out.setCaretEncodingEnabled(true);
    }

    void begin(String component) throws IOException {
        groups = 0;
        out.writeBeginComponent(component);
    }

    void end(String component) throws IOException {
        out.writeEndComponent(component);
    }

    void flush() throws IOException {
        out.flush();
    }

    /** Lists the values of an attribute, each as an object with its parameters. */
    static List<JsonObject> listValues(JsonObject attributes, String name) {
        Object stored = attributes.getValue(name);
        return (stored instanceof JsonArray all ? all.stream() : Stream.ofNullable(stored))
                .map(one -> one instanceof JsonObject object ? object : JsonObject.of("value", one))
                .toList();
    }

    /** Returns the first value of an attribute, or an empty text. */
    static String readText(JsonObject attributes, String name) {
        return listValues(attributes, name).stream()
                .findFirst()
                .map(one -> one.getString("value"))
                .orElse("");
    }

    /** Writes the stored properties. Components and embedded files have no value, and are skipped. */
    void writeAll(JsonObject attributes, Set<String> except) throws IOException {
        for (String name : attributes.fieldNames()) {
            if (PROPERTY.matcher(name).matches() && !except.contains(name)) {
                for (JsonObject property : listValues(attributes, name)) {
                    write(name, Objects.toString(property.getValue("value"), ""), property);
                }
            }
        }
    }

    void write(String name, String value) throws IOException {
        write(name, value, new JsonObject());
    }

    /** Writes a property unless it is empty. A {@code label} becomes a second property, as Apple and Google write it. */
    void write(String name, String value, JsonObject parameters) throws IOException {
        if (value.isEmpty()) {
            return;
        }
        var written = new VObjectParameters();
        for (String key : parameters.fieldNames()) {
            if (PROPERTY.matcher(key).matches()) {
                String text = removeControls(Objects.toString(parameters.getValue(key), ""));
                written.putAll(key, text.split(",", key.equals("TYPE") ? -1 : 1));
            }
        }
        findValueType(name, value).ifPresent(type -> written.put("VALUE", type));
        String label = parameters.getString("label");
        String group = label == null ? null : "item" + ++groups;
        out.writeProperty(group, name, written, escape(name, value));
        if (label != null) {
            out.writeProperty(group, "X-ABLabel", new VObjectParameters(), escape("NOTE", label));
        }
    }

    /** The readers do not keep the parameter {@code VALUE}. */
    private static Optional<String> findValueType(String name, String value) {
        return switch (name) {
            case "DTSTART", "DTEND", "DUE", "RDATE", "EXDATE", "RECURRENCE-ID" ->
                Optional.of("DATE").filter(_ -> !value.contains("T"));
            case "TRIGGER" -> Optional.of("DATE-TIME").filter(_ -> !value.contains("P"));
            case "PHOTO", "LOGO", "SOUND", "KEY", "IMAGE", "CONFERENCE", "X-APPLE-STRUCTURED-LOCATION" ->
                Optional.of("URI").filter(_ -> URI.matcher(value).matches());
            default -> Optional.empty();
        };
    }

    /** Escapes a value, but not the separators of its parts. */
    private static String escape(String name, String value) {
        String text = removeControls(value);
        return switch (name) {
            case "RRULE", "EXRULE", "GEO", "N" -> text.replace("\\", "\\\\");
            case "ADR", "ORG", "GENDER", "REQUEST-STATUS", "X-ANDROID-CUSTOM" ->
                VObjectPropertyValues.writeSemiStructured(List.of(text.split(";", -1)), true, true);
            case "CATEGORIES", "NICKNAME", "RESOURCES" -> VObjectPropertyValues.writeList(List.of(text.split(",", -1)));
            default -> !TEXTS.contains(name) && URI.matcher(text).matches() ? text : VObjectPropertyValues.escape(text);
        };
    }

    private static String removeControls(String text) {
        return CONTROL.matcher(text).replaceAll("");
    }
}
