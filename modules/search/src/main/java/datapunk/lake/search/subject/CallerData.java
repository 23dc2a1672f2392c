package datapunk.lake.search.subject;

import datapunk.lake.bus.cache.CachedJsonReader;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.search.SearchStatus;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.booking.Booking;
import datapunk.lake.search.booking.Order;
import datapunk.lake.search.index.AccountIndex;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.people.ExchangeReader;
import datapunk.lake.search.people.PeopleRoster;
import datapunk.lake.search.people.RosterCache;
import datapunk.lake.search.photo.AccountPhotos;
import datapunk.lake.search.query.CallerRecords;
import datapunk.lake.search.query.Search;
import datapunk.lake.search.receipt.Purchase;
import datapunk.lake.search.receipt.PurchaseList;
import datapunk.lake.search.receipt.TotalFinder;
import datapunk.lake.search.spending.MoneyRecords;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * The sources of one request. The index and the people are read when they are first needed. Calls block.
 * Once the index is open, several threads may read it and the results of queries.
 */
public final class CallerData implements Closeable {
    private final Asker asker;
    private final CachedJsonReader reader;
    private final AccountIndex index;
    private final RosterCache rosters;
    private final AccountPhotos photos;
    private final Supplier<MoneyRecords> currentMoney;
    private final Supplier<List<Booking>> bookings;
    private final Supplier<List<Order>> orders;
    private final TotalFinder totals;
    private final Map<String, Optional<FixedBitSet>> photosShowing = new HashMap<>();
    private final Map<Long, Map<String, JsonObject>> agendas = new HashMap<>();
    private @Nullable IndexSnapshot snapshot;
    private @Nullable CallerRecords records;
    private @Nullable PeopleRoster roster;
    private @Nullable ExchangeReader exchanges;
    private @Nullable MoneyRecords money;
    private @Nullable List<Purchase> purchases;

    /** What search has of one account. */
    public record Sources(
            AccountIndex index,
            RosterCache rosters,
            AccountPhotos photos,
            Supplier<MoneyRecords> money,
            Supplier<List<Booking>> bookings,
            Supplier<List<Order>> orders,
            TotalFinder totals) {}

    /** The data of the asker's account. */
    public CallerData(Asker asker, CachedJsonReader reader, Sources sources) {
        this.asker = asker;
        this.reader = reader;
        index = sources.index();
        rosters = sources.rosters();
        photos = sources.photos();
        currentMoney = sources.money();
        bookings = sources.bookings();
        orders = sources.orders();
        totals = sources.totals();
    }

    /** Who asks. */
    public Asker asker() {
        return asker;
    }

    /** Whether the asker may read a kind of data. */
    public boolean allows(KindGroup group) {
        return asker.allowed().contains(group);
    }

    /** Returns the result of a query. The rights to it must have been checked. */
    public synchronized JsonObject read(Question question) {
        return reader.read(question);
    }

    /** Returns the result of a query that is at least as new as the index. */
    public synchronized JsonObject readForIndex(Question question) throws IOException {
        return reader.read(question, openIndex().snapshot().head().generation());
    }

    /** Returns the homes, trips and towns; an empty object without a timeline. */
    public JsonObject readOverview() {
        return Objects.requireNonNullElse(
                read(new Question.Overview(asker.owner(), Optional.empty())).getJsonObject("life"), JsonObject.of());
    }

    /** Returns all payments, bookings and orders, whatever the asker may read. */
    public synchronized MoneyRecords readMoney() {
        if (money == null) {
            money = currentMoney.get();
        }
        return money;
    }

    /** Returns the bookings if the asker may read them, cancelled ones too, the earliest first. */
    public List<Booking> readBookings() {
        return allows(KindGroup.BOOKINGS) ? bookings.get() : List.of();
    }

    /** Returns the purchases if the asker may read them, cancelled ones too, the earliest first. */
    public List<Order> readOrders() {
        return allows(KindGroup.MONEY) ? orders.get() : List.of();
    }

    /** Returns the bookings, orders and totals of texts that the asker may read, each purchase once. */
    List<Purchase> readPurchases() throws IOException {
        if (purchases == null) {
            purchases = PurchaseFacts.GROUPS.stream().noneMatch(this::allows)
                    ? List.of()
                    : PurchaseList.read(readBookings(), readOrders(), openIndex(), totals).stream()
                            .filter(purchase -> allows(purchase.kind().findGroup()))
                            .toList();
        }
        return purchases;
    }

    /** Whether the asker may read emails, and the text of some of their attachments is still to come. */
    public boolean hasPendingAttachments() {
        return allows(KindGroup.MAIL) && index.countPendingTexts().has(ObservationKind.MESSAGE);
    }

    /** Returns the appointments of an {@link EntryQuestions.Agenda} by their IDs. */
    Map<String, JsonObject> readAgenda(long until) throws IOException {
        Map<String, JsonObject> agenda = agendas.get(until);
        if (agenda == null) {
            agenda = listObjects(readForIndex(new EntryQuestions.Agenda(asker.owner(), until)), "appointments").stream()
                    .collect(Collectors.toMap(one -> one.getString("id"), Function.identity()));
            agendas.put(until, agenda);
        }
        return agenda;
    }

    /** Returns the indexed records that the asker may read. */
    public CallerRecords openIndex() throws IOException {
        return open(true);
    }

    /** Returns the same without waiting for recent changes to be indexed. */
    public CallerRecords openIndexWithoutWaiting() throws IOException {
        return open(false);
    }

    private CallerRecords open(boolean waits) throws IOException {
        reader.requireOpen();
        if (records == null) {
            snapshot = waits ? index.forSearch() : index.forBackground();
            records = new CallerRecords(snapshot, asker.allowed(), asker.zone());
        }
        return records;
    }

    /** Returns the people in these records. */
    public ExchangeReader openExchanges() throws IOException {
        if (exchanges == null) {
            exchanges = new ExchangeReader(openIndex(), readRoster());
        }
        return exchanges;
    }

    /** Whether the asker's searches include what photos show. */
    public boolean searchesPhotoContent() {
        return allows(KindGroup.PHOTOS) && photos.refresh() == SearchStatus.State.ON;
    }

    /** Returns whether photos are searched by content, and how many are not yet. */
    public SearchStatus.Photos readPhotoStatus() throws IOException {
        return photos.readStatus(openIndex().snapshot().reader());
    }

    /** Finds the documents that a search for photos of something finds, unless some could not be searched. */
    public Optional<FixedBitSet> findPhotosShowing(String subject) throws IOException {
        Optional<FixedBitSet> found = photosShowing.get(subject);
        if (found == null) {
            // The space keeps the last word from being a prefix.
            var request = new SearchRequest(
                    asker.owner(),
                    asker.allowed(),
                    subject + " ",
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    new SearchRequest.Filters(Period.ALWAYS, List.of(ObservationKind.MEDIA.code()), "", ""),
                    new SearchRequest.Page(SearchRequest.Sort.NEWEST, 1, Optional.empty()),
                    asker.zone(),
                    false);
            found = new Search(request, openIndex().snapshot(), rosters).listPhotoMatches(photos);
            photosShowing.put(subject, found);
        }
        return found;
    }

    PeopleRoster readRoster() throws IOException {
        if (roster == null) {
            roster = rosters.read(openIndex());
        }
        return roster;
    }

    /** Lists the objects in a field, which may be missing. */
    public static List<JsonObject> listObjects(JsonObject json, String field) {
        return json.getJsonArray(field, JsonArray.of()).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    static List<JsonArray> listArrays(JsonObject json, String field) {
        return json.getJsonArray(field, JsonArray.of()).stream()
                .map(JsonArray.class::cast)
                .toList();
    }

    @Override
    public void close() throws IOException {
        IOUtils.close(snapshot);
    }
}
