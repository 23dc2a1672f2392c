package datapunk.lake.search.index;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.Medium;
import datapunk.lake.timeline.entry.Entry;
import datapunk.lake.timeline.entry.Play;
import datapunk.lake.timeline.entry.Scrobble;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.BytesRef;

/**
 * What the index has of one source's record of a play of audio, besides its time and length.
 *
 * @param mayBeCopy whether only the store can tell if it repeats another record at a wrong time
 */
public record IndexedPlay(
        String source, Medium medium, boolean mayBeCopy, Scrobble scrobble, String artist, String title) {
    /** The field that only plays of audio have. */
    public static final String FIELD = "play";

    /** The top lists compare this many characters of a name. */
    private static final int MAX_NAME = 300;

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

    /** Reads only {@link #mayBeCopy}, which is the third part. */
    static boolean decodeMayBeCopy(BytesRef value) {
        int at = value.offset;
        for (int separators = 0; separators < 2; at++) {
            separators += value.bytes[at] == 0 ? 1 : 0;
        }
        return value.bytes[at] != 0;
    }

    static IndexedPlay decode(BytesRef value) {
        String[] parts = new String(value.bytes, value.offset, value.length, StandardCharsets.UTF_8).split("\0", 7);
        var scrobble = new Scrobble(parts[3], parts[4].isEmpty() ? 0 : Long.parseLong(parts[4]));
        return new IndexedPlay(
                parts[0], Medium.of(parts[1]).orElseThrow(), !parts[2].isEmpty(), scrobble, parts[5], parts[6]);
    }

    /** Returns it in the form in which the records of a play are matched. */
    public Play toPlay(UUID id, long start, long length) {
        return new Play(
                new Entry(id, source, ObservationKind.WATCH, start, start + length, title, ""),
                medium,
                artist,
                scrobble);
    }

    /** Returns a name as the top lists have it. */
    public static String shorten(String name) {
        return name.substring(0, name.offsetByCodePoints(0, Math.min(MAX_NAME, name.codePointCount(0, name.length()))))
                .strip();
    }
}
