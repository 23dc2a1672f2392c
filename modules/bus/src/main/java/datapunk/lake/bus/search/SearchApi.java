package datapunk.lake.bus.search;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.store.OrderDetails;
import datapunk.lake.bus.store.PaymentAmount;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.DividedWord;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Texts;
import datapunk.lake.model.kind.KindGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The calls of {@code search}. Results are not cached, because the index advances without a new generation. */
public final class SearchApi {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    /** Returns one page of results. An invalid request is a user fault that says what to change. */
    public static final Call<SearchRequest, SearchResults> SEARCH =
            new Call<>("search.results.read", AnswersApi.DEADLINE);

    /** Returns the whole text of a result; fault {@code record-unknown}. */
    public static final Call<ReadRecord, FoundRecord> READ = new Call<>("search.record.read", DEADLINE);

    /** Returns when the user was in a country, region, town or named place; fault {@code place-not-visited}. */
    public static final Call<ReadVisits, Visits> VISITS = new Call<>("search.visits.read", DEADLINE);

    /** Returns how much of an account's data is not searchable yet. */
    public static final Call<ReadStatus, SearchStatus> STATUS = new Call<>("search.status.read", DEADLINE);

    /** Turns search by meaning on or off for an account, in all processes. */
    public static final Call<SetMeaning, SearchStatus> SET_MEANING = new Call<>("search.meaning.set", DEADLINE);

    private SearchApi() {}

    /** Requests a record by the ID of a result, for a caller as in {@link SearchRequest}. */
    public record ReadRecord(Owner owner, Set<KindGroup> allowed, String id, boolean showsSecrets)
            implements BusMessage {}

    /** A record, with the fields of {@link SearchHit}. It may lack texts while files of its kind are still being read. */
    public record FoundRecord(
            String id,
            String kind,
            String source,
            Optional<Instant> time,
            Texts texts,
            List<FeedItem.FileText> files,
            Optional<PaymentAmount> payment,
            Optional<OrderDetails> order,
            boolean isCancelled,
            boolean mayLackTexts)
            implements BusMessage {
        /** Returns its own text, followed by those of its file or attachments. */
        public String joinTexts() {
            var text = new StringBuilder(texts.body());
            for (FeedItem.FileText file : files) {
                text.append(text.isEmpty() ? "" : "\n\n")
                        .append(file.number() == 0 ? "" : "[Attachment: " + file.name() + "]\n");
                List<String> pages = file.splitPages();
                for (int i = 0; i < pages.size(); i++) {
                    text.append(file.hasPages() ? "[Page " + (i + 1) + "]\n" : "")
                            .append(DividedWord.removeJoints(pages.get(i)))
                            .append('\n');
                }
            }
            return text.toString();
        }
    }

    /** Requests the visits to a place, which is named as in {@link SearchRequest.Filters}. */
    public record ReadVisits(Owner owner, Set<KindGroup> allowed, String place) implements BusMessage {}

    /** Disjoint periods, in order. */
    public record Visits(List<Period> periods) implements BusMessage {}

    /** Requests the status. */
    public record ReadStatus(Owner owner) implements BusMessage {}

    /** Sets the switch. Stored embeddings are kept. */
    public record SetMeaning(Owner owner, boolean enabled) implements BusMessage {}
}
