package datapunk.lake.search.index;

import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.DividedWord;
import datapunk.lake.model.Locality;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Texts;
import datapunk.lake.model.media.TakeoutAlbums;
import datapunk.lake.search.index.TokenBuffer.Role;
import datapunk.lake.search.index.TokenBuffer.View;
import datapunk.lake.search.text.EmbeddingText;
import datapunk.lake.search.text.Language;
import datapunk.lake.search.text.Stems;
import datapunk.lake.search.text.Tokens;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.document.SortedSetDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.FieldExistsQuery;
import org.apache.lucene.search.PrefixQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.util.BytesRef;

/**
 * Turns records into Lucene documents, which store no text. A document is valid
 * until the next one is made; not thread-safe.
 */
public final class Documents {
    /** Stems, for ranking. */
    public static final String STEMS = "stems";

    /** Folded words with positions, for phrases, prefixes and typos. */
    public static final String WORDS = "words";

    /** The words of names and addresses, with positions. */
    public static final String PEOPLE = "people";

    /** The whole alias of each {@link Participant}. */
    public static final String ALIASES = "aliases";

    /** The records that have a {@link Participant}. */
    public static final Query WITH_PARTICIPANTS = new FieldExistsQuery(Columns.PARTICIPANTS);

    /** The whole names of the town, region and country in which a photo was taken, with and without spaces. */
    public static final String AREAS = "areas";

    /** The words of an email's subject, with positions. */
    public static final String SUBJECT = "subject";

    /** Whole normalised labels. */
    public static final String LABELS = "labels";

    /** The term of the records that have an attachment. */
    public static final Term WITH_ATTACHMENT = new Term("has", "attachment");

    /** The term of the {@link Editions} that lack a part of their record. */
    public static final Term ABRIDGED = new Term("edition", "abridged");

    /** Raise the number when the same records would give other documents. An index of another format is rebuilt. */
    static final String FORMAT = "18 " + String.join(",", Kinds.CODES);

    static final String DAY = "day";

    /** Lucene refuses very long terms, and no query is longer. */
    private static final int LONGEST_LABEL = SearchRequest.MAX_LENGTH;

    private static final FieldType RANKED = type(IndexOptions.DOCS_AND_FREQS, true);
    private static final FieldType PLAIN = type(IndexOptions.DOCS, false);
    private static final FieldType POSITIONED = type(IndexOptions.DOCS_AND_FREQS_AND_POSITIONS, false);

    private final Map<ObservationKind, Field> titles = new EnumMap<>(ObservationKind.class);
    private final Map<Locality, Set<String>> areas = new HashMap<>();
    private final TokenBuffer tokens = new TokenBuffer();
    private final Field english = new Field(STEMS, Stems.of(tokens.stream(View.RANKED), Language.EN), RANKED);
    private final Field german = new Field(STEMS, Stems.of(tokens.stream(View.RANKED), Language.DE), RANKED);
    private final Field words = new Field(WORDS, tokens.stream(View.PHRASES), POSITIONED);
    private final Field people = new Field(PEOPLE, tokens.stream(View.PEOPLE), POSITIONED);
    private final Field subject = new Field(SUBJECT, tokens.stream(View.TITLE), POSITIONED);

    /** The documents of one stream. */
    public static Query ofStream(int stream) {
        return new PrefixQuery(
                new Term(DAY, new BytesRef(ByteBuffer.allocate(4).putInt(stream).array())));
    }

    /** The records in which one of some aliases takes part. */
    public static Query ofAliases(Collection<PersonId> aliases) {
        return new TermInSetQuery(
                ALIASES,
                aliases.stream().map(alias -> new BytesRef(alias.text())).toList());
    }

    /** The text of a record that is embedded; empty for names, numbers and other records without prose. */
    public static String embeddingText(FeedItem item) {
        if (item.kind().isInConversation()) {
            return EmbeddingText.ofChat(item.texts().body());
        }
        if (!item.files().isEmpty()) {
            return EmbeddingText.ofFile(
                    item.texts(),
                    item.kind() == ObservationKind.MESSAGE,
                    item.files().getFirst().text());
        }
        boolean isProse = switch (item.kind()) {
            case MESSAGE, POST, NOTE, EVENT, TASK, DOCUMENT, WEB_VISIT, SEARCH, WATCH, PURCHASE, BOOKING, APP_USE ->
                true;
            case MEDIA, WORKOUT -> !item.texts().body().isEmpty();
            default -> false;
        };
        return isProse ? EmbeddingText.of(item.texts(), item.kind() == ObservationKind.MESSAGE) : "";
    }

    /** The searchable part of a web address: its host and path. */
    public static String address(String link) {
        int start = link.indexOf("://") < 0 ? 0 : link.indexOf("://") + 3;
        start += link.startsWith("www.", start) ? 4 : 0;
        int end = link.indexOf('?', start);
        return link.substring(start, end < 0 ? link.length() : end);
    }

    static Term day(int stream, int day) {
        return new Term(
                DAY,
                new BytesRef(ByteBuffer.allocate(8).putInt(stream).putInt(day).array()));
    }

    /** Whether a record can be found: by its text, or by filters if it appears on a day. Google's albums for each year cannot. */
    static boolean isSearchable(FeedItem item) {
        boolean isYearAlbum = item.kind() == ObservationKind.MEMORY
                && TakeoutAlbums.isYear(item.texts().title());
        return !isYearAlbum && (item.texts().length() > 0 || ObservationKind.ENTRIES.contains(item.kind()));
    }

    /** Makes the document of one edition of a record, whose words may differ from those that are {@code shown}. */
    List<IndexableField> of(FeedItem whole, FeedItem shown, Editions.Edition edition) {
        FeedItem item = Editions.omit(whole, edition.omitted());
        Texts texts = item.texts();
        tokens.clear();
        // All messages of a conversation have its name, which says who they are with and not what they are about.
        boolean isChat = item.kind().isInConversation();
        tokens.add(isChat ? "" : texts.title(), Role.TITLE);
        int title = tokens.size();
        tokens.add(texts.body(), Role.OTHER);
        for (FeedItem.FileText file : item.files()) {
            tokens.add(file.text(), Role.OTHER);
            // The halves of a divided word may be words of their own.
            DividedWord.listPassages(file.text()).forEach(passage -> tokens.add(passage, Role.OTHER));
        }
        Language language = language(title, tokens.size());
        language = language == Language.UNKNOWN ? language(0, title) : language;
        tokens.add(item.labels(), Role.OTHER);
        texts.people().forEach(person -> tokens.add(person, Role.PERSON));
        if (isChat && !texts.people().contains(texts.title())) {
            tokens.add(texts.title(), Role.PERSON);
        }
        texts.links().forEach(link -> tokens.add(address(link), Role.OTHER));
        List<IndexableField> fields = new ArrayList<>(List.of(language == Language.DE ? german : english, words));
        if (isChat || !texts.people().isEmpty()) {
            fields.add(people);
        }
        if (item.kind() == ObservationKind.MESSAGE) {
            fields.add(subject);
        }
        addTags(fields, item.tags());
        WholeTitles.add(fields, shown);
        String service = Services.identify(item);
        fields.add(new StringField(Services.FIELD, service, Field.Store.NO));
        if (IndexedActivity.add(fields, item, service) && !item.isAudio()) {
            fields.add(titles.computeIfAbsent(
                    item.kind(), kind -> new Field(IndexedTitles.nameField(kind), tokens.stream(View.TITLE), PLAIN)));
        }
        if (item.isAudio()) {
            IndexedPlay.add(fields, item);
        }
        for (Participant participant : ParticipantReader.read(item)) {
            fields.add(new StringField(ALIASES, participant.alias().text(), Field.Store.NO));
            fields.add(new SortedSetDocValuesField(Columns.PARTICIPANTS, participant.encode()));
        }
        fields.add(
                new StringField(DAY, day(item.key().stream(), item.key().day()).bytes(), Field.Store.NO));
        if (item.kind() == ObservationKind.MEDIA && item.cell() != FeedItem.NO_CELL) {
            areas.computeIfAbsent(Gazetteer.load().localityOfCell(item.cell()), AreaNames::listWithCompact)
                    .forEach(name -> fields.add(new StringField(AREAS, name, Field.Store.NO)));
        }
        IndexedPicture.add(fields, item);
        if (edition.omitted() != 0) {
            fields.add(new StringField(ABRIDGED.field(), ABRIDGED.text(), Field.Store.NO));
        }
        Columns.add(fields, item, edition, language, EmbeddingText.hash(embeddingText(item)));
        return fields;
    }

    private static void addTags(List<IndexableField> fields, FeedItem.Tags tags) {
        for (String label : tags.labels()) {
            String name = Tokens.normalise(label);
            if (!name.isEmpty() && name.length() <= LONGEST_LABEL) {
                fields.add(new StringField(LABELS, name, Field.Store.NO));
            }
        }
        if (tags.hasAttachment()) {
            fields.add(new StringField(WITH_ATTACHMENT.field(), WITH_ATTACHMENT.text(), Field.Store.NO));
        }
    }

    private Language language(int from, int to) {
        return from == to
                ? Language.UNKNOWN
                : Language.ofWords(tokens.words(from, Math.min(to, from + Language.SAMPLE_WORDS)));
    }

    private static FieldType type(IndexOptions options, boolean hasNorms) {
        var type = new FieldType();
        type.setIndexOptions(options);
        type.setOmitNorms(!hasNorms);
        type.freeze();
        return type;
    }
}
