package datapunk.lake.store.restore;

import java.time.Instant;

/**
 * Data of one type that a restore would bring back.
 *
 * @param account the name of its account
 * @param type {@code item}, {@code conversation}, {@code period}, {@code note}, {@code link}, {@code import},
 *     {@code kinds}, {@code chat-files}, {@code device}, {@code device-day}, {@code immich-data} or {@code member};
 *     or, for what was only hidden, {@code hidden-item} or {@code hidden-conversation}
 * @param name the kind of the items, the times of a period, the kinds, or the name of the device; else empty
 * @param deleted when the last of it was deleted
 */
public record DeletedData(String account, String type, String name, long count, Instant deleted) {}
