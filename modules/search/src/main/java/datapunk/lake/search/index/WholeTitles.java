package datapunk.lake.search.index;

import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.Texts;
import datapunk.lake.search.text.Tokens;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;

/** The whole titles of trips, albums, places, notes, emails and documents, without spaces, punctuation and accents. */
public final class WholeTitles {
    private static final String FIELD = "whole-title";
    private static final int LONGEST = 300;
    private static final Pattern EXTENSION = Pattern.compile("\\.\\p{Alpha}\\p{Alnum}{1,4}$");

    private WholeTitles() {}

    /** Matches the records whose title is a text. */
    public static Query match(String text) {
        return new TermQuery(new Term(FIELD, Tokens.compact(text)));
    }

    /** A note without a title is named by its first line, and a document also by its name without the extension. */
    static void add(List<IndexableField> fields, FeedItem item) {
        Texts texts = item.texts();
        String title = texts.title();
        Stream<String> titles = switch (item.kind()) {
            case MEMORY, PLACE, MESSAGE -> Stream.of(title);
            case NOTE -> title.isEmpty() ? texts.body().lines().limit(1) : Stream.of(title);
            case DOCUMENT -> Stream.of(title, EXTENSION.matcher(title).replaceFirst(""));
            default -> Stream.empty();
        };
        titles.filter(one -> one.length() <= LONGEST)
                .map(Tokens::compact)
                .filter(term -> !term.isEmpty())
                .forEach(term -> fields.add(new StringField(FIELD, term, Field.Store.NO)));
    }
}
