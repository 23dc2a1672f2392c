package datapunk.lake.search.index;

import datapunk.lake.bus.store.feed.FeedApi.ItemKey;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.search.index.IndexedActivity.Origin;
import datapunk.lake.search.text.Language;
import datapunk.lake.timeline.entry.Scrobble;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.SortedDocValues;
import org.apache.lucene.index.SortedSetDocValues;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** The doc values of one segment: what filters, counts and sorting need. Documents are visited in ascending order. */
public final class Columns {
    /** The length of a call that the user did not answer. */
    public static final long UNANSWERED = -1;

    static final String VERSION = "version";
    static final String PARTICIPANTS = "participants";

    private static final String TIME = "time";
    private static final String FLAGS = "flags";
    private static final String CELL = "cell";
    private static final String TEXT = "text";
    private static final String KEY = "key";
    private static final String MILLIS = "millis";
    private static final String CREATED = "created";
    private static final Set<String> UNANSWERED_TYPES = Set.of("missed", "rejected", "blocked", "voicemail");
    private static final List<Language> LANGUAGES = List.of(Language.values());
    private static final int KIND_MASK = 63;
    private static final int WALL_CLOCK = 64;
    private static final int PARTS_SHIFT = 7;
    private static final int OMITTED_SHIFT = 10;
    private static final int LANGUAGE_SHIFT = 13;

    private final NumericDocValues times;
    private final NumericDocValues flags;
    private final NumericDocValues cells;
    private final NumericDocValues versions;
    private final NumericDocValues texts;
    private final NumericDocValues millis;
    private final NumericDocValues created;
    private final BinaryDocValues keys;
    private final BinaryDocValues plays;
    private final BinaryDocValues hashes;
    private final SortedDocValues origins;
    private final Map<Integer, Origin> knownOrigins = new HashMap<>();
    private final LeafReader segment;
    private @Nullable SortedSetDocValues participants;
    private @Nullable BinaryDocValues pictures;
    private int doc = -1;
    private int docFlags;
    private int originNumber;
    private @Nullable Origin origin;

    /** The values of a segment, positioned before its first document. */
    public Columns(LeafReader segment) throws IOException {
        this.segment = segment;
        times = DocValues.getNumeric(segment, TIME);
        flags = DocValues.getNumeric(segment, FLAGS);
        cells = DocValues.getNumeric(segment, CELL);
        versions = DocValues.getNumeric(segment, VERSION);
        texts = DocValues.getNumeric(segment, TEXT);
        millis = DocValues.getNumeric(segment, MILLIS);
        created = DocValues.getNumeric(segment, CREATED);
        keys = DocValues.getBinary(segment, KEY);
        plays = DocValues.getBinary(segment, IndexedPlay.FIELD);
        hashes = DocValues.getBinary(segment, IndexedActivity.HASHES);
        origins = DocValues.getSorted(segment, IndexedActivity.ORIGIN);
    }

    static void add(
            List<IndexableField> fields, FeedItem item, Editions.Edition edition, Language language, long textHash) {
        ItemKey key = item.key();
        int packed = Kinds.of(item)
                | (item.wallClock() ? WALL_CLOCK : 0)
                | (edition.parts() << PARTS_SHIFT)
                | (edition.omitted() << OMITTED_SHIFT)
                | (LANGUAGES.indexOf(language) << LANGUAGE_SHIFT);
        fields.add(new NumericDocValuesField(TIME, key.start()));
        fields.add(new NumericDocValuesField(FLAGS, packed));
        fields.add(new NumericDocValuesField(CELL, item.cell()));
        fields.add(new NumericDocValuesField(VERSION, item.version()));
        fields.add(new NumericDocValuesField(TEXT, textHash));
        if (item.kind() == ObservationKind.CALL || item.tags().envelope().containsKey("millis")) {
            Map<String, String> call = item.tags().envelope();
            boolean isUnanswered = UNANSWERED_TYPES.contains(call.getOrDefault("call", ""));
            fields.add(new NumericDocValuesField(
                    MILLIS, isUnanswered ? UNANSWERED : Long.parseLong(call.getOrDefault("millis", "0"))));
        }
        if (item.kind() == ObservationKind.DOCUMENT) {
            fields.add(new NumericDocValuesField(CREATED, item.readDocumentDate()));
        }
        ByteBuffer bytes = ByteBuffer.allocate(24)
                .putInt(key.stream())
                .putInt(key.day())
                .putLong(key.id().getMostSignificantBits())
                .putLong(key.id().getLeastSignificantBits());
        fields.add(new BinaryDocValuesField(KEY, new BytesRef(bytes.array())));
    }

    /** Moves to a document of the segment. */
    public Columns at(int target) throws IOException {
        doc = target;
        docFlags = (int) value(flags);
        return this;
    }

    /** The number of its kind in {@link Kinds}. */
    public int kind() {
        return docFlags & KIND_MASK;
    }

    /** Whether it is the one of its record's {@link Editions} for a caller from whom these parts are withheld. */
    public boolean isEditionWithout(int withheld) {
        return ((docFlags >> PARTS_SHIFT) & withheld) == getOmittedParts();
    }

    int getOmittedParts() {
        return (docFlags >> OMITTED_SHIFT) & Editions.ALL;
    }

    /** Reads the version of its whole record, which all {@link Editions} share. */
    long readWholeVersion() throws IOException {
        return version() ^ getOmittedParts();
    }

    /** The language of its text. */
    public Language language() {
        return LANGUAGES.get(docFlags >> LANGUAGE_SHIFT);
    }

    /** Its time in UTC milliseconds, or {@link FeedItem#NO_TIME}. A wall-clock time is taken to have this offset. */
    public long time(long offset) throws IOException {
        long time = value(times);
        return isWallClock() && time != FeedItem.NO_TIME ? time - offset : time;
    }

    /** See {@link FeedItem#readDocumentDate}. It is not part of the key. */
    public long readCreated() throws IOException {
        return created.advanceExact(doc) ? created.longValue() : FeedItem.NO_TIME;
    }

    /** See {@link FeedItem#wallClock}. */
    public boolean isWallClock() {
        return (docFlags & WALL_CLOCK) != 0;
    }

    /** See {@link FeedItem#cell}. */
    public long cell() throws IOException {
        return value(cells);
    }

    /** See {@link FeedItem#version}. */
    public long version() throws IOException {
        return value(versions);
    }

    /** The hash of the text that is embedded. */
    public long textHash() throws IOException {
        return value(texts);
    }

    /** The length of a call, a play or an appointment: {@link #UNANSWERED}, or 0 if it is unknown. */
    public long millis() throws IOException {
        return millis.advanceExact(doc) ? millis.longValue() : 0;
    }

    /** Reads what was played, for a document that {@link IndexedPlay#matchPeriod} finds. */
    public IndexedPlay.Names readPlayNames() throws IOException {
        plays.advanceExact(doc);
        return IndexedPlay.decodeNames(plays.binaryValue());
    }

    /** Reads how such a play was scrobbled. */
    public Scrobble readScrobble() throws IOException {
        plays.advanceExact(doc);
        return IndexedPlay.decodeScrobble(plays.binaryValue());
    }

    /** Whether only the store can tell if such a play repeats another record at a wrong time. */
    public boolean mayBeCopy() throws IOException {
        plays.advanceExact(doc);
        return IndexedPlay.decodeMayBeCopy(plays.binaryValue());
    }

    /** Reads the facts of a document that {@link IndexedActivity#match} finds. */
    public IndexedActivity readActivity() throws IOException {
        origins.advanceExact(doc);
        hashes.advanceExact(doc);
        int number = origins.ordValue();
        if (origin == null || number != originNumber) {
            originNumber = number;
            origin = knownOrigins.get(number);
            if (origin == null) {
                origin = Origin.decode(origins.lookupOrd(number));
                knownOrigins.put(number, origin);
            }
        }
        return IndexedActivity.decode(origin, hashes.binaryValue());
    }

    /** Finds the file that shows a photo or video. */
    public Optional<UUID> findPicture() throws IOException {
        if (pictures == null) {
            pictures = DocValues.getBinary(segment, IndexedPicture.FIELD);
        }
        return pictures.advanceExact(doc)
                ? Optional.of(IndexedPicture.decode(pictures.binaryValue()))
                : Optional.empty();
    }

    /** The key of its record. */
    public ItemKey key() throws IOException {
        keys.advanceExact(doc);
        BytesRef value = keys.binaryValue();
        ByteBuffer bytes = ByteBuffer.wrap(value.bytes, value.offset, value.length);
        return new ItemKey(bytes.getInt(), bytes.getInt(), value(times), new UUID(bytes.getLong(), bytes.getLong()));
    }

    /** The {@link Participant}s of a document that has some. The object is the same for the whole segment. */
    public SortedSetDocValues participants() throws IOException {
        SortedSetDocValues values = openParticipants();
        values.advanceExact(doc);
        return values;
    }

    /** Whether the document has a {@link Participant}. */
    public boolean hasParticipants() throws IOException {
        return openParticipants().advanceExact(doc);
    }

    private SortedSetDocValues openParticipants() throws IOException {
        if (participants == null) {
            participants = DocValues.getSortedSet(segment, PARTICIPANTS);
        }
        return participants;
    }

    private long value(NumericDocValues column) throws IOException {
        column.advanceExact(doc);
        return column.longValue();
    }
}
