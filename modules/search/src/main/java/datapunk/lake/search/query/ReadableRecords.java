package datapunk.lake.search.query;

import datapunk.lake.model.kind.ForeignParts;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.Editions;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.Kinds;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * What a caller may read. A file of a chat counts as a chat, and needs its own kind too only if that is money or places. The index does not have that fact,
 * because it can change while the item stays the same.
 *
 * @param kinds a mask of {@link Kinds}
 * @param chatFileKinds the same for the files of chats
 * @param fileKinds the kinds that these files have
 * @param withheldParts see {@link Editions}
 * @param withheld the documents whose kind is unknown until they have been re-read
 */
record ReadableRecords(
        long kinds, long chatFileKinds, long fileKinds, Set<UUID> files, Set<UUID> withheld, int withheldParts) {
    static ReadableRecords load(Set<KindGroup> allowed, boolean showsSecrets, IndexSnapshot snapshot) {
        long kinds = Kinds.of(allowed);
        boolean hasAll = Long.bitCount(kinds) == Kinds.COUNT;
        Map<UUID, String> files = hasAll ? Map.of() : snapshot.listChatFiles().kinds();
        Set<UUID> withheld =
                hasAll || !allowed.contains(KindGroup.DOCUMENTS) ? Set.of() : snapshot.listUnreadDocuments();
        long fileKinds = files.values().stream().distinct().mapToLong(Kinds::of).reduce(0, (a, b) -> a | b);
        return new ReadableRecords(
                kinds,
                Kinds.of(ForeignParts.listGroupsOfChatFiles(allowed)),
                fileKinds,
                files.keySet(),
                withheld,
                Editions.findWithheld(allowed) | (showsSecrets ? 0 : Editions.findSecrets(snapshot.derived())));
    }

    boolean hasEverything() {
        return Long.bitCount(kinds) == Kinds.COUNT && withheldParts == 0;
    }

    boolean hasChats() {
        return chatFileKinds != 0;
    }

    /** The kinds of which any record may be readable. */
    long findPossibleKinds() {
        return kinds | (fileKinds & chatFileKinds);
    }

    boolean contains(Columns document) throws IOException {
        if (!document.isEditionWithout(withheldParts)
                || (!withheld.isEmpty() && withheld.contains(document.key().id()))) {
            return false;
        }
        long kind = 1L << document.kind();
        boolean isChatFile =
                (fileKinds & kind) != 0 && files.contains(document.key().id());
        return ((isChatFile ? chatFileKinds : kinds) & kind) != 0;
    }
}
