package datapunk.lake.formats;

import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.model.ItemRecord;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.OptionalLong;

/** Reports items that exceed a limit. Reading them again would not help, so their file does not count as damaged. */
public final class OversizedItems {
    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private OversizedItems() {}

    /** Begins a sentence about an email. It has only the time, because a report outlasts the deletion of its emails. */
    public static String nameEmail(ItemRecord email) {
        OptionalLong sent = email.span().start();
        return sent.isPresent()
                ? "The email of " + MINUTE.format(Instant.ofEpochMilli(sent.getAsLong()))
                : "An email without a date";
    }

    /**
     * Rejects an item, and names the limit in the report.
     *
     * @param description what tells the user which item it is
     */
    public static void reject(Sink sink, LimitException limit, long position, String description) {
        sink.reject("item-too-large", "", position, (limit.getMessage() + " " + description).strip());
        sink.assumed("Some items or attachments are too large, and were rejected. " + limit.getMessage());
    }
}
