package datapunk.lake.search.index;

import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Texts;
import datapunk.lake.search.text.EmbeddingText;
import datapunk.lake.search.text.Language;
import datapunk.lake.search.text.Stems;
import datapunk.lake.search.text.Token;
import datapunk.lake.search.text.Tokens;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.PrefixQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.BytesRef;

/**
 * Turns records into Lucene documents, which store no text. The text is split once for all fields. A document is valid
 * until the next one is made; not thread-safe.
 */
public final class Documents {
    /** Stems, for ranking. */
    public static final String STEMS = "stems";

    /** Folded words with positions, for phrases, prefixes and typos. */
    public static final String WORDS = "words";

    /** The words of names and addresses, with positions. */
    public static final String PEOPLE = "people";

    /** Raise the number when the same records would give other documents. An index of another format is rebuilt. */
    static final String FORMAT = "1 " + String.join(",", Kinds.CODES);

    private static final String DAY = "day";
    private static final FieldType RANKED = type(IndexOptions.DOCS_AND_FREQS, true);
    private static final FieldType POSITIONED = type(IndexOptions.DOCS_AND_FREQS_AND_POSITIONS, false);

    private final Stems stemmer = new Stems();
    private final TermList stems = new TermList();
    private final TermList words = new TermList();
    private final TermList people = new TermList();
    private final List<Field> textFields = List.of(
            new Field(STEMS, stems, RANKED),
            new Field(WORDS, words, POSITIONED),
            new Field(PEOPLE, people, POSITIONED));

    /** The documents of one stream. */
    public static Query ofStream(int stream) {
        return new PrefixQuery(
                new Term(DAY, new BytesRef(ByteBuffer.allocate(4).putInt(stream).array())));
    }

    /** The text of a record that is embedded; empty for names, numbers and other records without prose. */
    public static String embeddingText(FeedItem item) {
        boolean isProse = switch (item.kind()) {
            case MESSAGE, NOTE, EVENT, TASK, DOCUMENT, WEB_VISIT, SEARCH, WATCH, PURCHASE, APP_USE -> true;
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

    /** Whether a record can be found: by its text, or by filters if it appears on a day. */
    static boolean isSearchable(FeedItem item) {
        return item.texts().length() > 0 || ObservationKind.ENTRIES.contains(item.kind());
    }

    List<IndexableField> of(FeedItem item) {
        Texts texts = item.texts();
        stems.clear();
        words.clear();
        people.clear();
        List<Token> title = Tokens.of(texts.title());
        List<Token> body = Tokens.of(texts.body());
        Language language = Language.of(body);
        language = language == Language.UNKNOWN ? Language.of(title) : language;
        add(title, language, false);
        // A word counts twice in the title.
        stems.repeat();
        add(body, language, false);
        add(Tokens.of(item.labels()), language, false);
        for (String person : texts.people()) {
            add(Tokens.of(person), language, true);
        }
        for (String link : texts.links()) {
            add(Tokens.of(address(link)), language, false);
        }
        List<IndexableField> fields = new ArrayList<>(textFields);
        fields.add(
                new StringField(DAY, day(item.key().stream(), item.key().day()).bytes(), Field.Store.NO));
        Columns.add(fields, item, language, EmbeddingText.hash(embeddingText(item)));
        return fields;
    }

    private void add(List<Token> tokens, Language language, boolean isPerson) {
        // The gap keeps a phrase from matching across two texts.
        int gap = 1;
        for (Token token : tokens) {
            Stems.Terms terms = stemmer.of(token.text(), language);
            if (terms.stem().length > 0) {
                stems.add(terms.stem(), 1);
            }
            if (token.type() != Token.Type.PAIR) {
                words.add(terms.word(), 1 + gap);
                if (isPerson) {
                    people.add(terms.word(), 1 + gap);
                }
                gap = 0;
            }
        }
    }

    private static FieldType type(IndexOptions options, boolean hasNorms) {
        var type = new FieldType();
        type.setIndexOptions(options);
        type.setOmitNorms(!hasNorms);
        type.freeze();
        return type;
    }
}
