package datapunk.lake.connections.imap;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * What has become of each UID of a folder. It names every email, because a server may reveal an old one later.
 *
 * <p>It is stored as the epoch and UIDVALIDITY, the word {@code uids}, and a bitmap in Base64 for each outcome. Release
 * 16f13d96 stored {@code 0/11 2500 17} instead, which claims all UIDs up to 2,500 except 17. That claim is false if the
 * server limited its searches, so it counts only once {@link #settleClaim} has accepted it.
 */
final class FolderCursor {
    private static final String BITMAPS = "uids";

    /** Why an email need not be asked for again. The order is that of the stored bitmaps. */
    enum Outcome {
        /** It has been fetched. */
        FETCHED,
        /** The server received it before the start date. */
        OLDER,
        /** It has been fetched from a folder that has all emails, and had come from another folder before. */
        REPEATED
    }

    private final String stored;
    private final String validity;
    private final Map<Outcome, RoaringBitmap> outcomes = new EnumMap<>(Outcome.class);
    private @Nullable RoaringBitmap claimed;

    /** Continues a stored cursor, unless it belongs to another epoch or UIDVALIDITY. */
    FolderCursor(String stored, int epoch, long uidValidity) throws IOException {
        this.stored = stored;
        validity = epoch + "/" + uidValidity;
        String[] words = stored.split(" ", -1);
        if (!words[0].equals(validity)) {
            return;
        }
        if (words[1].equals(BITMAPS)) {
            for (int i = 2; i < words.length; i++) {
                get(Outcome.values()[i - 2])
                        .deserialize(ByteBuffer.wrap(Base64.getDecoder().decode(words[i])));
            }
        } else {
            claimed = RoaringBitmap.bitmapOfRange(1, Long.parseLong(words[1]) + 1);
            Stream.of(words).skip(2).mapToInt(Integer::parseUnsignedInt).forEach(claimed::remove);
        }
    }

    private RoaringBitmap get(Outcome outcome) {
        return outcomes.computeIfAbsent(outcome, _ -> new RoaringBitmap());
    }

    /** Replaces the claim of an earlier release. Older emails must have been marked before. */
    void settleClaim(FolderListing listing) {
        if (claimed != null && !listing.isLimited()) {
            get(Outcome.FETCHED).or(RoaringBitmap.and(claimed, selectWanted(listing.uids())));
        }
        claimed = null;
    }

    /** Returns those of these UIDs that have no outcome yet. */
    RoaringBitmap selectWanted(RoaringBitmap uids) {
        RoaringBitmap wanted = uids.clone();
        outcomes.values().forEach(wanted::andNot);
        return wanted;
    }

    /** Returns those of these UIDs that have an outcome. */
    RoaringBitmap select(Outcome outcome, RoaringBitmap uids) {
        return RoaringBitmap.and(get(outcome), uids);
    }

    void mark(int uid, Outcome outcome) {
        get(outcome).add(uid);
    }

    String encode() {
        return claimed != null
                ? stored
                : Stream.of(Outcome.values())
                        .map(outcome -> encode(get(outcome)))
                        .collect(Collectors.joining(" ", validity + " " + BITMAPS + " ", ""));
    }

    private static String encode(RoaringBitmap uids) {
        uids.runOptimize();
        ByteBuffer bytes = ByteBuffer.allocate(uids.serializedSizeInBytes());
        uids.serialize(bytes);
        return Base64.getEncoder().encodeToString(bytes.array());
    }
}
