package datapunk.lake.search.query;

import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.Kinds;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * What a caller may read. A file of a chat counts as a chat, whatever its kind. The index does not have that fact,
 * because it can change while the item stays the same.
 *
 * @param kinds a mask of {@link Kinds}
 * @param fileKinds the same for the kinds of the files
 * @param withheld the documents whose kind is unknown until they have been re-read
 */
record ReadableRecords(long kinds, boolean hasChats, long fileKinds, Set<UUID> files, Set<UUID> withheld) {
    static ReadableRecords load(Set<KindGroup> allowed, IndexSnapshot snapshot) {
        long kinds = Kinds.of(allowed);
        boolean hasAll = Long.bitCount(kinds) == Kinds.COUNT;
        Map<UUID, String> files = hasAll ? Map.of() : snapshot.listChatFiles().kinds();
        Set<UUID> withheld =
                hasAll || !allowed.contains(KindGroup.DOCUMENTS) ? Set.of() : snapshot.listUnreadDocuments();
        long fileKinds = files.values().stream().distinct().mapToLong(Kinds::of).reduce(0, (a, b) -> a | b);
        return new ReadableRecords(kinds, allowed.contains(KindGroup.CHATS), fileKinds, files.keySet(), withheld);
    }

    /** The kinds of which any record may be readable. */
    long findPossibleKinds() {
        return hasChats ? kinds | fileKinds : kinds;
    }

    boolean contains(Columns document) throws IOException {
        if (!withheld.isEmpty() && withheld.contains(document.key().id())) {
            return false;
        }
        long kind = 1L << document.kind();
        return ((fileKinds & kind) != 0 && files.contains(document.key().id())) ? hasChats : (kinds & kind) != 0;
    }
}
