package datapunk.lake.bus.store;

import datapunk.lake.bus.json.JsonValue;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;

/**
 * The public ID of an entry or a search result, which is also the cursor of a list of items.
 *
 * @param time UTC milliseconds, or {@link #NO_TIME}
 */
public record ItemId(long time, UUID item) implements JsonValue {
    /** The time of an item that has none. */
    public static final long NO_TIME = Long.MAX_VALUE;

    /** The earliest time of an item. */
    public static final long FIRST_TIME = -62_135_596_800_000L;

    /** The latest time of an item. */
    public static final long LAST_TIME = 253_402_300_799_999L;

    private static final int BYTES = 24;

    /** Reads what {@link #text} wrote; empty for any other text. */
    public static Optional<ItemId> parse(String text) {
        if (!text.matches("[A-Za-z0-9_-]{32}")) {
            return Optional.empty();
        }
        var bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
        return Optional.of(new ItemId(bytes.getLong(), new UUID(bytes.getLong(), bytes.getLong())));
    }

    /** Whether its time is in the years 1 to 9999, where items can be. */
    public boolean hasTime() {
        return time >= FIRST_TIME && time <= LAST_TIME;
    }

    /** The ID as text that needs no escaping in a URL. */
    public String text() {
        var bytes = ByteBuffer.allocate(BYTES)
                .putLong(time)
                .putLong(item.getMostSignificantBits())
                .putLong(item.getLeastSignificantBits());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }

    @Override
    public String toJson() {
        return text();
    }
}
