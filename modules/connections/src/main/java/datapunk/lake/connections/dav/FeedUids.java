package datapunk.lake.connections.dav;

import datapunk.lake.connections.source.SyncTarget;
import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Remembers the UIDs under which the lake has the appointments of a feed. Some feeds invent UIDs for every request, and
 * under a new one an appointment would be a second item, which is neither hidden nor deleted.
 *
 * <p>The kept original cannot be relied on for this, because a deletion or an undo removes it. A cursor must not show a
 * UID either, which can contain a title. So the cursor {@code uid:SERIES/OCCURRENCE} has the line of the UID, masked
 * with bytes that are derived from the appointment's other lines and stored nowhere. {@code UID:bins-4711} can thus be
 * read again only when the feed sends the same appointment, for instance as {@code UID:bins-9000}.
 */
final class FeedUids {
    private static final String PREFIX = "uid:";
    private static final int MAX_LENGTH = 500;
    private static final int HASH_BYTES = 32;

    private final SyncTarget target;
    private final Map<String, String> changes = new HashMap<>();

    /** The lines that replace those of the feed, by the keys of their parts. */
    private final Map<String, String> restored = new HashMap<>();

    FeedUids(SyncTarget target) {
        this.target = target;
    }

    /**
     * Finds the earlier UIDs in a feed.
     *
     * @param renamed the cursors of the parts that were recognised by their content alone
     */
    void restore(Map<String, Part> parts, Map<String, PartCursor> renamed) throws IOException {
        Map<String, String> stored = renamed.isEmpty() ? Map.of() : target.readCursors(PREFIX);
        var originals = new Originals(target);
        renamed.forEach((key, cursor) -> {
            String value = stored.get(PREFIX + key);
            if (value == null) {
                originals.add(key, cursor); // Older releases did not store UIDs.
            } else {
                byte[] masked = Base64.getDecoder().decode(value.substring(1));
                byte[] line = toggleMask(masked, key, Objects.requireNonNull(parts.get(key)));
                restored.put(key, new String(line, StandardCharsets.ISO_8859_1));
            }
        });
        originals.read((key, earlier, source) -> {
            String line = earlier.readUid(earlier.range().read(source));
            if (line.length() <= MAX_LENGTH) {
                restored.put(key, line);
                remember(key, Objects.requireNonNull(parts.get(key)), line);
            }
        });
        followSeries(parts);
    }

    /** A changed occurrence needs the UID of its series, even if only one of the two was recognised. */
    private void followSeries(Map<String, Part> parts) {
        Map<String, String> seriesKeys = new HashMap<>();
        parts.forEach((key, part) -> {
            if (part.occurrence().isEmpty()) {
                seriesKeys.putIfAbsent(part.series(), key);
            }
        });
        parts.forEach((key, part) -> {
            String seriesKey = seriesKeys.get(part.series());
            if (!part.occurrence().isEmpty() && seriesKey != null) {
                restored.compute(key, (_, _) -> restored.get(seriesKey));
            }
        });
    }

    /** Returns the text to import for a part, and remembers its UID. */
    String applyUid(String key, Part part, String text) {
        String line = restored.getOrDefault(key, part.readUid(text));
        remember(key, part, line);
        return part.replaceUid(text, line);
    }

    /** The line is empty for a part without a UID, but an empty value would delete the cursor. */
    private void remember(String key, Part part, String line) {
        if (line.length() > MAX_LENGTH) {
            changes.put(PREFIX + key, "");
        } else {
            byte[] masked = toggleMask(line.getBytes(StandardCharsets.ISO_8859_1), key, part);
            changes.put(PREFIX + key, "=" + Base64.getEncoder().encodeToString(masked));
        }
    }

    /** Returns the cursors that have changed. */
    Map<String, String> listChanges() {
        return changes;
    }

    private static byte[] toggleMask(byte[] bytes, String key, Part part) {
        for (int from = 0; from < bytes.length; from += HASH_BYTES) {
            byte[] mask = new Sha256()
                    .add(part.uid().secret() + " " + key + " " + from)
                    .bytes();
            for (int i = from; i < Math.min(bytes.length, from + HASH_BYTES); i++) {
                bytes[i] ^= mask[i - from];
            }
        }
        return bytes;
    }
}
