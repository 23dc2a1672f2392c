package datapunk.lake.web.export;

import datapunk.lake.model.Item;
import datapunk.lake.model.Observation;
import datapunk.lake.model.contact.ContactColumn;
import datapunk.lake.model.export.RecordWriter;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes contacts as vCard 3.0. */
final class VcardWriter implements RecordWriter {
    private static final List<String> ADDRESS_PARTS = List.of(
            "PO Box",
            "Extended Address",
            "Street",
            "City",
            "Region|State",
            "Postal Code|ZipCode",
            "Country|Country/Region");
    private static final Pattern ADDRESS_COLUMN = Pattern.compile(
            "(Address \\d+ -|Home|Business|Work|Other) (" + String.join("|", ADDRESS_PARTS) + "|Formatted)");

    private final ContentLines lines;

    VcardWriter(OutputStream target) {
        lines = new ContentLines(target);
    }

    @Override
    public void write(List<Observation> page) throws IOException {
        for (Observation record : page) {
            var item = (Item) record;
            var attributes = new JsonObject(item.attributes());
            String name = item.texts().title().isEmpty() ? "?" : item.texts().title();
            lines.begin("VCARD");
            lines.write("VERSION", "3.0");
            lines.write("PRODID", ContentLines.PRODUCT);
            lines.write("FN", name);
            switch (item.feed().name()) {
                case "google.contacts", "contacts.csv" -> writeColumns(item, attributes);
                default -> writeCard(attributes);
            }
            lines.end("VCARD");
        }
    }

    private void writeCard(JsonObject attributes) throws IOException {
        if (!attributes.containsKey("N")) {
            lines.write("N", ";;;;");
        }
        for (JsonObject phone : ContentLines.listValues(attributes, "TEL")) {
            lines.write("TEL", Objects.toString(phone.getValue("value"), "").replaceFirst("^tel:", ""), phone);
        }
        lines.writeAll(attributes, Set.of("FN", "TEL", "PROFILE"));
    }

    /** Writes the row of a table. The columns that have no property go into the note. */
    private void writeColumns(Item item, JsonObject row) throws IOException {
        String[] name = {"", "", "", "", ""};
        List<String> notes = new ArrayList<>();
        writeAddresses(row);
        for (String column : row.fieldNames()) {
            String text = ContentLines.readText(row, column);
            switch (classify(column, text)) {
                case LAST_NAME -> name[0] = text;
                case FIRST_NAME -> name[1] = text;
                case MIDDLE_NAME -> name[2] = text;
                case SUFFIX -> name[4] = text;
                case NICKNAME -> lines.write("NICKNAME", text);
                case COMPANY -> lines.write("ORG", text);
                case JOB -> lines.write("TITLE", text);
                case BIRTHDAY -> lines.write("BDAY", text.strip());
                case MAIL -> writeLabelled("EMAIL", text, findLabel(row, column, ""));
                case PHONE -> writeLabelled("TEL", text, findLabel(row, column, column));
                case LINK -> writeLabelled("URL", text, findLabel(row, column, ""));
                case NOTES -> notes.addFirst(text);
                default -> {
                    if (!text.equals(item.texts().title()) && !column.matches(".* - (Label|Type)")) {
                        notes.add(findLabel(row, column, column) + ": " + text);
                    }
                }
            }
        }
        lines.write("N", String.join(";", name));
        lines.write("NOTE", String.join("\n", notes));
    }

    /** Also knows Google's columns. A birthday such as 3/4/1980 is ambiguous, so it stays a text. */
    private static ContactColumn classify(String column, String text) {
        ContactColumn meaning = ContactColumn.of(column.replaceFirst(" \\d+ - Value$", "")
                .replaceFirst("^Organization (\\d+ - )?Name$", "Company")
                .replaceFirst("^Organization (\\d+ - )?Title$", "Job Title")
                .replace("Additional Name", "Middle Name")
                .replace("Name Suffix", "Suffix"));
        boolean isText = column.matches("Phonetic .*|Department|.* - Label")
                || (meaning == ContactColumn.BIRTHDAY && !text.strip().matches("(\\d{4}|-)-\\d\\d-\\d\\d"));
        return isText ? ContactColumn.OTHER : meaning;
    }

    /** Writes the addresses, and removes their columns from the row. */
    private void writeAddresses(JsonObject row) throws IOException {
        Map<String, String[]> addresses = new TreeMap<>();
        for (String column : List.copyOf(row.fieldNames())) {
            Matcher found = ADDRESS_COLUMN.matcher(column);
            if (found.matches()) {
                String[] parts = addresses.computeIfAbsent(found.group(1), _ -> ";;;;;;".split(";", -1));
                if (found.group(2).equals("Formatted")) {
                    continue;
                }
                String text = String.valueOf(row.remove(column)).replace(';', ',');
                Arrays.setAll(parts, i -> found.group(2).matches(ADDRESS_PARTS.get(i)) ? text : parts[i]);
            }
        }
        for (var address : addresses.entrySet()) {
            String formatted = Objects.toString(row.remove(address.getKey() + " Formatted"), "");
            if (String.join("", address.getValue()).isEmpty()) {
                address.getValue()[ADDRESS_PARTS.indexOf("Street")] = formatted.replace(';', ',');
            }
            String label =
                    findLabel(row, address.getKey() + " Value", address.getKey().replace(" -", ""));
            lines.write("ADR", String.join(";", address.getValue()), JsonObject.of("label", label));
        }
    }

    private static String findLabel(JsonObject row, String column, String fallback) {
        return Stream.of(" - Label", " - Type")
                .filter(_ -> column.endsWith(" - Value"))
                .map(suffix -> ContentLines.readText(row, column.replace(" - Value", suffix))
                        .replace("* ", ""))
                .filter(label -> !label.isEmpty())
                .findFirst()
                .orElse(fallback);
    }

    /** Google joins several values in one cell. */
    private void writeLabelled(String property, String cell, String label) throws IOException {
        for (String value : cell.split(":::", -1)) {
            lines.write(property, value.strip(), JsonObject.of("label", label.isEmpty() ? null : label));
        }
    }

    @Override
    public void finish() throws IOException {
        lines.flush();
    }
}
