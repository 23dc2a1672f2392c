package datapunk.lake.formats.applenotes;

import datapunk.lake.formats.csv.CsvTable;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A row of {@code Notes Details.csv}. Its times have no zone, and are held as if they were UTC.
 *
 * @param position byte offset of the row
 */
record NoteDetails(String title, long created, long modified, boolean isPinned, boolean isDeleted, long position) {
    static final String CREATED = "Created On";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("M-d-uuuu H:mm:ss", Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);

    /** Reads the current row; empty if it has no time. Commas in a title without quotation marks shift its cells. */
    static Optional<NoteDetails> of(CsvTable table) {
        int title = table.column("Title");
        int column = table.column(CREATED);
        int shift = 0;
        while (column + shift < table.size() && parse(table.get(column + shift)).isEmpty()) {
            shift++;
        }
        OptionalLong created = parse(table.get(column + shift));
        if (title < 0
                || column < 0
                || title + shift >= table.size()
                || created.isEmpty()
                || (shift > 0 && table.size() <= table.columns().size())) {
            return Optional.empty();
        }
        return Optional.of(new NoteDetails(
                String.join(", ", table.cells().subList(title, title + 1 + shift)),
                created.getAsLong(),
                parse(get(table, "Modified On", shift)).orElse(created.getAsLong()),
                get(table, "Pinned", shift).equalsIgnoreCase("yes"),
                get(table, "Deleted", shift).equalsIgnoreCase("yes"),
                table.position()));
    }

    private static String get(CsvTable table, String name, int shift) {
        return table.column(name) < 0 ? "" : table.get(table.column(name) + shift);
    }

    private static OptionalLong parse(String text) {
        try {
            return OptionalLong.of(
                    LocalDateTime.parse(text, TIME).toInstant(ZoneOffset.UTC).toEpochMilli());
        } catch (DateTimeParseException e) {
            return OptionalLong.empty();
        }
    }
}
