package datapunk.lake.mcp.tool;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.cache.CachedJsonReader;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.ForeignParts;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.model.kind.PlaceRecords;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** One caller's access to the lake: the account, and the kinds of data that the caller may read. Queries block. */
public final class LakeView {
    private static final int PAGE = 10_000;

    private final Bus bus;
    private final Owner owner;
    private final Set<KindGroup> allowed;
    private final RequestScope request;
    private final CachedJsonReader reader;

    /** The access of one request. */
    public LakeView(Bus bus, Owner owner, Set<KindGroup> allowed, RequestScope request) {
        this.bus = bus;
        this.owner = owner;
        this.allowed = allowed;
        this.request = request;
        this.reader = new CachedJsonReader(bus, request, 0);
    }

    RequestScope request() {
        return request;
    }

    Bus bus() {
        return bus;
    }

    Owner owner() {
        return owner;
    }

    Set<KindGroup> allowed() {
        return allowed;
    }

    boolean allows(KindGroup group) {
        return allowed.contains(group);
    }

    /** Whether records with this kind code may be read. An unknown kind may not. */
    boolean allowsKind(String code) {
        return ObservationKind.of(code).map(KindGroup::of).filter(this::allows).isPresent();
    }

    /** The kinds of the items that count as chats because they came with one. */
    Map<UUID, String> listChatFiles() {
        return bus.ask(FeedApi.CHAT_FILES, new FeedApi.ReadChatFiles(owner), request)
                .await()
                .kinds();
    }

    /** Those of some entries that may be read. */
    List<JsonObject> selectReadable(List<JsonObject> entries) {
        Map<UUID, String> files = entries.isEmpty() ? Map.of() : listChatFiles();
        Set<KindGroup> ofChatFiles = ForeignParts.listGroupsOfChatFiles(allowed);
        return entries.stream()
                .filter(entry -> ItemId.parse(entry.getString("id", ""))
                                .filter(id -> files.containsKey(id.item()))
                                .isPresent()
                        ? ofChatFiles.contains(findGroup(entry))
                        : allows(findGroup(entry)))
                .toList();
    }

    private static KindGroup findGroup(JsonObject entry) {
        ObservationKind kind = ObservationKind.of(entry.getString("kind")).orElseThrow();
        ObservationKind selected = entry.getJsonArray("sources", new JsonArray()).stream()
                .map(source -> KindGroup.selectAs(kind, source.toString()))
                .filter(other -> other != kind)
                .findFirst()
                .orElse(kind);
        return KindGroup.of(selected);
    }

    /** Whether at least the records of this kind that belong to another group may be read. */
    boolean allowsSomeOf(String code) {
        boolean mayBeAboutPlaces =
                PlaceRecords.KINDS.stream().anyMatch(kind -> kind.code().equals(code));
        return allowsKind(code) || (mayBeAboutPlaces && allows(KindGroup.PLACES));
    }

    List<String> allowedCodes() {
        return allowed.stream().sorted().map(KindGroup::code).toList();
    }

    RuntimeException forbidden(String what) {
        return Fault.user(
                        "api-key-forbidden",
                        "This API key may not read " + what + ". It may read: " + String.join(", ", allowedCodes())
                                + ". The user can create a key with more kinds of data.")
                .exception();
    }

    /** The unfiltered response to a query, through the cache. */
    JsonObject query(Question question) {
        return reader.read(question);
    }

    /** Finds the first record of a kind or group, and counts all. Search knows exactly which the caller may read. */
    SearchResults searchFirst(String kind, SearchRequest.Sort sort) {
        var search = new SearchRequest(
                owner,
                allowed,
                "",
                Optional.empty(),
                Optional.of(SearchRequest.Mode.WORDS),
                false,
                new SearchRequest.Filters(Period.ALWAYS, List.of(kind), "", ""),
                new SearchRequest.Page(sort, 1, Optional.empty()),
                Arguments.UTC,
                false);
        return bus.ask(SearchApi.SEARCH, search, request).await();
    }

    /** The groups whose {@link ForeignParts} the caller may not read. */
    List<KindGroup> listWithheld() {
        return ForeignParts.listWithheld(allowed);
    }

    /** Returns one of the user's own notes without its secrets, and without the parts that the caller may not read. */
    String abridgeNote(String text) {
        var note = new IngestApi.FindSecrets(List.of(new IngestApi.TitledText("", text)));
        String masked =
                bus.ask(IngestApi.MASK_NOTES, note, request).await().texts().getFirst();
        return ForeignParts.remove(listWithheld(), ObservationKind.NOTE, masked, false);
    }

    /** All pages of a list of the timeline. */
    List<JsonObject> list(LifePart part, Period period) {
        var all = new ArrayList<JsonObject>();
        Optional<String> after = Optional.empty();
        do {
            JsonObject page = query(new Question.Life(owner, part, period, PAGE, after));
            all.addAll(Results.objects(page, part.code()));
            after = Optional.ofNullable(page.getString("next"));
        } while (after.isPresent());
        return all;
    }
}
