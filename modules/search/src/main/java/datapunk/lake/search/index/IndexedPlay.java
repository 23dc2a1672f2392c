package datapunk.lake.search.index;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.timeline.entry.Scrobble;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.BytesRef;

/**
 * What the index has of one source's record of a play of audio, besides its time and length. It is one value with seven
 * parts: the source, the medium, whether it may be a copy, the client and the track's length, the artist and the title.
 */
public final class IndexedPlay {
    /** The field that only plays of audio have. */
    public static final String FIELD = "play";

    /** The top lists compare this many characters of a name. */
    private static final int MAX_NAME = 300;

    /** The artist and the title, as the source writes them. */
    public record Names(String artist, String title) {}

    private IndexedPlay() {}

    /** Matches the plays whose stored time is in a period. */
    public static Query matchPeriod(Period period) {
        return LongPoint.newRangeQuery(FIELD, Math.max(period.from(), FeedItem.NO_TIME + 1), period.to() - 1);
    }

    static void add(List<IndexableField> fields, FeedItem item) {
        Map<String, String> attributes = item.tags().envelope();
        boolean mayBeCopy = item.feed().equals("spotify.account")
                || !attributes.getOrDefault("timealternatives", "").isEmpty();
        String value = String.join(
                "\0",
                item.feed(),
                attributes.getOrDefault("medium", ""),
                mayBeCopy ? "?" : "",
                attributes.getOrDefault("client", ""),
                attributes.getOrDefault("trackms", ""),
                shorten(item.texts().people().stream().findFirst().orElse("")),
                shorten(item.texts().title()));
        fields.add(new LongPoint(FIELD, item.key().start()));
        fields.add(new BinaryDocValuesField(FIELD, new BytesRef(value)));
    }

    /** Reads only the third part. */
    static boolean decodeMayBeCopy(BytesRef value) {
        return value.bytes[skipParts(value.bytes, value.offset, 2)] != 0;
    }

    /** Reads only the last two parts. */
    static Names decodeNames(BytesRef value) {
        int artist = skipParts(value.bytes, value.offset, 5);
        int title = skipParts(value.bytes, artist, 1);
        return new Names(
                new String(value.bytes, artist, title - 1 - artist, StandardCharsets.UTF_8),
                new String(value.bytes, title, value.offset + value.length - title, StandardCharsets.UTF_8));
    }

    private static int skipParts(byte[] bytes, int start, int parts) {
        int at = start;
        for (int separators = 0; separators < parts; at++) {
            separators += bytes[at] == 0 ? 1 : 0;
        }
        return at;
    }

    /** Reads only the fourth and fifth part. */
    static Scrobble decodeScrobble(BytesRef value) {
        String[] parts = value.utf8ToString().split("\0", 6);
        return new Scrobble(parts[3], parts[4].isEmpty() ? 0 : Long.parseLong(parts[4]));
    }

    /** Returns a name as the top lists have it. */
    public static String shorten(String name) {
        return name.substring(0, name.offsetByCodePoints(0, Math.min(MAX_NAME, name.codePointCount(0, name.length()))))
                .strip();
    }
}
