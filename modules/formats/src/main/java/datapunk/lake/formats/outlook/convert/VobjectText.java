package datapunk.lake.formats.outlook.convert;

import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.vobject.PropertyReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Collects the lines of a calendar or a card. A property without a value is left out. */
final class VobjectText {
    private static final DateTimeFormatter LOCAL_TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss", Locale.ROOT);

    /** What a byte costs the budget, because it is copied and parsed again. */
    private static final int BYTE_COST = 4;

    private final ByteArrayOutputStream lines = new ByteArrayOutputStream();
    private final ItemBudget budget;

    VobjectText(ItemBudget budget) {
        this.budget = budget;
    }

    /** Adds a value that is already in the syntax of its property. The name may have parameters. */
    VobjectText addRaw(String name, String value) {
        if (!value.isEmpty()) {
            byte[] line = (name + ':' + value + "\r\n").getBytes(StandardCharsets.UTF_8);
            budget.spend(ItemBudget.OBJECT_BYTES + (long) BYTE_COST * line.length);
            lines.writeBytes(line);
        }
        return this;
    }

    /** Adds as much of a text as is read of a property. */
    VobjectText addText(String name, String text) {
        return addRaw(name, escape(text.substring(0, Math.min(text.length(), PropertyReader.MOST))));
    }

    /** Adds the parts of a name or an address. */
    void addParts(String name, List<String> parts) {
        if (!parts.stream().allMatch(String::isEmpty)) {
            addRaw(name, parts.stream().map(VobjectText::escape).collect(Collectors.joining(";")));
        }
    }

    void addTime(String name, Optional<Instant> time) {
        time.ifPresent(known -> addRaw(name, format(LocalDateTime.ofInstant(known, ZoneOffset.UTC)) + "Z"));
    }

    /** Adds the categories of an item as one list. */
    void addCategories(MapiProperties item) throws IOException {
        addRaw(
                "CATEGORIES",
                item.readCategories().stream().map(VobjectText::escape).collect(Collectors.joining(",")));
    }

    void addPerson(String name, Participant person) {
        if (person.address().isEmpty()) {
            addText(name, person.name());
        } else {
            String called = EmailHeaders.removeControls(person.name()).replace('"', '\'');
            addText(called.isEmpty() ? name : name + ";CN=\"" + called + '"', "mailto:" + person.address());
        }
    }

    InputStream open() {
        return new ByteArrayInputStream(lines.toByteArray());
    }

    static String format(LocalDateTime time) {
        return LOCAL_TIME.format(time);
    }

    static String format(LocalDate day) {
        return DateTimeFormatter.BASIC_ISO_DATE.format(day);
    }

    /** Outlook stores a day as its local midnight in UTC, so the nearest midnight gives the day in most zones. */
    static LocalDate findNearestDay(Instant midnight) {
        return LocalDate.ofInstant(midnight.plus(12, ChronoUnit.HOURS), ZoneOffset.UTC);
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\")
                .replace(";", "\\;")
                .replace(",", "\\,")
                .replaceAll("\r\n?|\n", "\\\\n");
    }
}
