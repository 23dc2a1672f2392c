package datapunk.lake.model.hash;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Decides the IDs of files and emails, so that different contents never share one.
 *
 * <p>A reader proposes the ID that an item's natural key gives. A content that its family already has keeps the ID that it
 * has there. A new content gets the proposed ID if no other content has it, and otherwise an ID that is derived from its
 * checksum. Nearly all families have one content, so nearly all items have the ID of their key, as in every release.
 *
 * <p>For example, two statements have one name, size and logo, and both are proposed as {@code S}. The first becomes
 * {@code S}, and the second {@code hash(S, checksum)}. Both get the same IDs in every later import, in any order.
 */
public final class ItemFamilies {
    /** A checksum or an ID within a family. */
    private record Key(UUID family, UUID value) {}

    private final Map<Key, UUID> idsByChecksum = new HashMap<>();
    private final Set<Key> takenIds = new HashSet<>();

    /** Records that a content has this ID. */
    public void add(UUID id, ContentHashes hashes) {
        takenIds.add(new Key(hashes.family(), id));
        for (UUID checksum : hashes.checksums()) {
            idsByChecksum.putIfAbsent(new Key(hashes.family(), checksum), id);
        }
    }

    /** Returns the ID that a content has, or would get. */
    public UUID chooseId(UUID proposed, ContentHashes hashes) {
        for (UUID checksum : hashes.checksums()) {
            UUID known = idsByChecksum.get(new Key(hashes.family(), checksum));
            if (known != null) {
                return known;
            }
        }
        return takenIds.contains(new Key(hashes.family(), proposed))
                ? new Sha256()
                        .add(hashes.family() + " " + hashes.checksums().getFirst())
                        .id()
                : proposed;
    }
}
