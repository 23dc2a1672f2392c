package datapunk.lake.media.document;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the date in the metadata of a PDF, as {@code pdftotext} prints it, or in that of an office file. */
final class CreationDate {
    private static final Pattern STATED = Pattern.compile(
            "(?:\"CreationDate\" content=\"|<dcterms:created[^<>]*+>|<meta:creation-date>)((?:199|20\\d)\\d-\\d\\d-\\d\\d)");

    private CreationDate() {}

    /** Returns noon in UTC, which is that date almost everywhere; null if there is no plausible one. */
    static @Nullable Instant find(String metadata) {
        var date = STATED.matcher(metadata);
        try {
            return date.find() ? Instant.parse(date.group(1) + "T12:00:00Z") : null;
        } catch (DateTimeParseException _) {
            return null;
        }
    }
}
