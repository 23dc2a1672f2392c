package datapunk.lake.bus.media;

import datapunk.lake.bus.json.JsonValue;
import datapunk.lake.bus.store.ItemId;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The public ID of a document: that of its item, followed for an email's attachment by a dot and its number.
 *
 * @param number the position among all attachments of the email, from 1; 0 for the item's own file
 */
public record DocumentId(ItemId item, int number) implements JsonValue {
    private static final Pattern FORM = Pattern.compile("([^.]+)(?:\\.([1-9]\\d{0,5}))?");

    /** Reads what {@link #toJson} wrote; empty for any other text. */
    public static Optional<DocumentId> parse(String text) {
        var parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int number = parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2));
        return ItemId.parse(parts.group(1)).map(item -> new DocumentId(item, number));
    }

    @Override
    public String toJson() {
        return item.text() + (number == 0 ? "" : "." + number);
    }
}
