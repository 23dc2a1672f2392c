package datapunk.lake.bus.search;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.json.JsonField;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** The call of {@code search} that quotes emails, documents, notes and chats. */
public final class QuotesApi {
    /** The most characters of a quote. */
    public static final int MAX_CHARS = 300;

    /** Finds the passages that answer the text of a search best. There are none if it is no question. */
    public static final Call<SearchRequest, Quotes> FIND = new Call<>("search.quotes.find", AnswersApi.LONG_WAIT);

    private QuotesApi() {}

    /** Up to three passages, the best first. While {@code indexing}, some texts could not be searched. */
    public record Quotes(
            List<Quote> quotes, @JsonField(omitEmpty = true) boolean indexing) implements BusMessage {
        /** No text answers the question. */
        public static final Quotes NONE = new Quotes(List.of(), false);
    }

    /**
     * A passage, and its record as in a {@link SearchHit}.
     *
     * @param text a part of the record's text, with single spaces for all white space
     * @param matches the words of the text that stand for those of the question
     */
    public record Quote(
            String id,
            Optional<LocalDate> date,
            String text,
            @JsonField(hidden = true) List<SearchHit.Range> matches,
            String kind,
            String source,
            String title,
            @JsonField(omitEmpty = true) String person,
            @JsonField(omitEmpty = true) Optional<SearchHit.Document> document) {
        /** Writes the matches as a result's are written. */
        @JsonField("highlights")
        List<List<Integer>> listHighlights() {
            return new SearchHit.Text(text, matches).toPairs();
        }
    }
}
