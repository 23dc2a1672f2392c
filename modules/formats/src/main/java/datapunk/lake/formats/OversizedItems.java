package datapunk.lake.formats;

import datapunk.lake.formats.limit.LimitException;

/** Reports items that exceed a limit. Reading them again would not help, so their file does not count as damaged. */
public final class OversizedItems {
    private OversizedItems() {}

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
