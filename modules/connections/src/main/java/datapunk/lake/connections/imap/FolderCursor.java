package datapunk.lake.connections.imap;

import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** How far a folder has been read: all emails up to a UID, except those that the server did not deliver. */
final class FolderCursor {
    private final String validity;
    private final Set<Long> unreadable = new TreeSet<>();
    private long last;

    /** Continues a stored cursor, unless it belongs to another epoch or UIDVALIDITY. */
    FolderCursor(String stored, int epoch, long uidValidity) {
        validity = epoch + "/" + uidValidity;
        String[] words = stored.split(" ", -1);
        if (words[0].equals(validity)) {
            last = Long.parseLong(words[1]);
            Stream.of(words).skip(2).map(Long::valueOf).forEach(unreadable::add);
        }
    }

    long findFirstWanted() {
        return unreadable.stream().findFirst().orElse(last + 1);
    }

    /** Returns those of these sorted UIDs that are still wanted, and forgets unreadable emails that are gone. */
    long[] selectWanted(long[] existing) {
        unreadable.removeIf(uid -> Arrays.binarySearch(existing, uid) < 0);
        return LongStream.of(existing)
                .filter(uid -> uid > last || unreadable.contains(uid))
                .toArray();
    }

    void advance(long uid, boolean isRead) {
        last = Math.max(last, uid);
        if (isRead) {
            unreadable.remove(uid);
        } else {
            unreadable.add(uid);
        }
    }

    int countUnreadable() {
        return unreadable.size();
    }

    String encode() {
        return validity + " " + last + unreadable.stream().map(uid -> " " + uid).collect(Collectors.joining());
    }
}
