package datapunk.lake.model.hash;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The hashes that tell apart files or emails whose natural key is the same. A key covers only a part of them, such as a
 * file's name, size and first bytes. {@link ItemFamilies} uses these hashes to give each content an ID of its own.
 *
 * @param family the same for all items with one natural key; of a file, it is the ID that its key gives
 * @param checksums hashes of the whole content. Two items of a family are the same if they share one. Those of a file
 *     are the first half of its SHA-256, and the hash of its SHA-256. Older releases have left the first with a document's
 *     text, and the second in the report of a file that was imported on its own.
 */
public record ContentHashes(UUID family, List<UUID> checksums) {
    /** The attribute that holds {@link #toJson}. No email header can have this name. */
    public static final String ATTRIBUTE = "content hashes";

    private static final String QUOTED_ATTRIBUTE = '"' + ATTRIBUTE + "\":";
    private static final int MAX_HASHES = 3;

    /** Returns the hashes in an item's attributes. Damaged files and the items of older readers have none. */
    public static Optional<ContentHashes> find(String attributes) {
        int name = attributes.lastIndexOf(QUOTED_ATTRIBUTE);
        if (name < 0) {
            return Optional.empty();
        }
        // An import calls this for every file while it holds its locks, and a pattern would take much of that time.
        int start = name + QUOTED_ATTRIBUTE.length();
        int end = Math.max(start, attributes.indexOf(']', start));
        String[] parts = attributes.substring(start, end).split("\"", -1);
        List<UUID> hashes = new ArrayList<>();
        for (int quoted = 1; quoted < parts.length; quoted += 2) {
            if (!AttributeId.isValid(parts[quoted])) {
                return Optional.empty();
            }
            hashes.add(AttributeId.parse(parts[quoted]));
        }
        if (hashes.size() < 2 || hashes.size() > MAX_HASHES || !parts[0].strip().equals("[")) {
            return Optional.empty();
        }
        return Optional.of(new ContentHashes(hashes.getFirst(), List.copyOf(hashes.subList(1, hashes.size()))));
    }

    /** Returns an array of the family and the checksums. */
    public String toJson() {
        var json = new StringBuilder("[").append(quote(family));
        checksums.forEach(checksum -> json.append(',').append(quote(checksum)));
        return json.append(']').toString();
    }

    private static String quote(UUID hash) {
        return '"' + AttributeId.format(hash) + '"';
    }
}
