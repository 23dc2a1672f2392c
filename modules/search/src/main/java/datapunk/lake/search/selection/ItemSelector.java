package datapunk.lake.search.selection;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.search.MatchApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.bus.store.removal.SelectionApi.Preview;
import datapunk.lake.bus.store.removal.SelectionApi.SelectedItem;
import datapunk.lake.bus.store.removal.Spared;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.people.RosterCache;
import datapunk.lake.search.query.CallerRecords;
import datapunk.lake.search.query.Search;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.util.FixedBitSet;

/**
 * Chooses the items of a selection, and counts what is left out. For one request.
 *
 * <p>A search is generous, but an action on its results must not be. Of the results for "hotel invoice", only those with
 * both words are selected. Those with one word count as partial, and need to be asked for. A bill that is only similar in
 * meaning is selected by its own ID or not at all.
 */
public final class ItemSelector {
    private final CallerRecords records;
    private final MatchApi.FindItems request;
    private final FixedBitSet chosen;
    private final FixedBitSet excepted;
    private final Set<String> unwanted;

    /** The documents that deserve a second look or are left out, by the name of the reason. */
    private final Map<String, FixedBitSet> reasons = new LinkedHashMap<>();

    private final Set<SelectedItem> items = new HashSet<>();
    /** The counts of the reasons among the items that the index does not have. */
    private final Map<String, Integer> unindexedIncludes = new TreeMap<>();

    private final Map<String, Integer> unindexedStays = new TreeMap<>();
    private Optional<SelectionApi.Subject> person = Optional.empty();
    private Optional<MatchApi.Offers> offers = Optional.empty();

    /** Whether the same request may select other items once everything is indexed. That is never so for IDs alone. */
    private boolean isIncomplete;

    /** Starts with the results that the request names by ID. */
    public ItemSelector(IndexSnapshot snapshot, MatchApi.FindItems request) throws IOException {
        this.records = new CallerRecords(snapshot, Set.of(KindGroup.values()), request.zone());
        this.request = request;
        this.chosen = records.findResults(request.ids());
        this.excepted = records.findResults(request.limits().except());
        this.unwanted = request.limits().exceptKinds().stream()
                .map(ObservationKind::code)
                .collect(Collectors.toSet());
    }

    /** Adds the results of the search. */
    public void addResults(Search.Matches matches) {
        chosen.or(request.limits().withPartial() ? matches.byWords() : matches.exact());
        reasons.put("partial", subtract(matches.byWords(), matches.exact()));
        reasons.put("meaning", subtract(matches.all(), matches.byWords()));
        long leftOut = unwanted.stream().mapToLong(Kinds::of).reduce(0, (a, b) -> a | b);
        isIncomplete |= (matches.incompleteKinds() & ~leftOut) != 0;
    }

    /** Adds everything about the person of the request. */
    public void addPerson(RosterCache rosters) throws IOException {
        var selector = new PersonSelector(rosters, records, request);
        MatchApi.PersonChoice choice = request.person().orElseThrow();
        MatchApi.Limits limits = request.limits();
        isIncomplete |= !records.snapshot().isCurrent();
        chosen.or(selector.listOwn());
        FixedBitSet shared = selector.listShared();
        addReason("shared", shared, limits.withShared());
        addReason("mentions", selector.findMentions(), choice.withMentions());
        addReason("firstName", selector.findFirstNameMentions(), choice.withFirstName());
        for (PersonSelector.Unindexed found : selector.listUnindexed()) {
            if (found.isShared() && !limits.withShared()) {
                unindexedStays.merge("shared", 1, Integer::sum);
            } else if (!limits.except().contains(found.item().id()) && add(found.item())) {
                unindexedIncludes.merge("hidden", found.isHidden() ? 1 : 0, Integer::sum);
                unindexedIncludes.merge("shared", found.isShared() ? 1 : 0, Integer::sum);
            }
        }
        boolean keepsShared = !limits.withShared() && (shared.cardinality() > 0 || !unindexedStays.isEmpty());
        person = Optional.of(selector.describe(limits.except().isEmpty() && unwanted.isEmpty() && !keepsShared));
        offers = Optional.of(selector.listOffers());
    }

    private void addReason(String name, FixedBitSet docs, boolean isChosen) {
        reasons.put(name, docs);
        if (isChosen) {
            chosen.or(docs);
        }
    }

    /** Returns the items; fault {@code selection-too-large}. */
    public MatchApi.FoundItems finish() throws IOException {
        var derived = new FixedBitSet(chosen.length());
        var selected = new FixedBitSet(chosen.length());
        Set<ItemId> spared = new HashSet<>();
        chosen.andNot(excepted);
        records.forEachNumbered(MatchAllDocsQuery.INSTANCE, (doc, columns) -> {
            if (unwanted.contains(Kinds.code(columns.kind()))) {
                excepted.set(doc);
            } else if (excepted.get(doc) && records.snapshot().derived(doc).isEmpty()) {
                SelectedItem item = toItem(columns);
                spared.add(Spared.identify(item.kind(), item.id()));
            } else if (chosen.get(doc) && records.snapshot().derived(doc).isPresent()) {
                derived.set(doc);
            } else if (chosen.get(doc)) {
                selected.set(doc);
                add(toItem(columns));
            }
        });
        reasons.put("derived", derived);
        Map<String, Integer> kinds = new TreeMap<>();
        items.forEach(item -> kinds.merge(item.kind().code(), 1, Integer::sum));
        Map<String, Integer> includes = new TreeMap<>(unindexedIncludes);
        Map<String, Integer> stays = new TreeMap<>(unindexedStays);
        reasons.forEach((reason, docs) -> {
            includes.merge(reason, (int) FixedBitSet.intersectionCount(docs, selected), Integer::sum);
            stays.merge(reason, subtract(subtract(docs, selected), excepted).cardinality(), Integer::sum);
        });
        return new MatchApi.FoundItems(
                List.copyOf(items),
                new Preview(kinds, includes, stays, isIncomplete),
                new Spared(request.limits().exceptKinds(), spared),
                person,
                offers);
    }

    private boolean add(SelectedItem item) {
        if (items.size() >= SelectionApi.MAX_ITEMS) {
            throw Fault.user(
                            "selection-too-large",
                            String.format(
                                    Locale.ROOT,
                                    "A selection can have at most %,d items. Search in a shorter period, or for fewer kinds.",
                                    SelectionApi.MAX_ITEMS))
                    .exception();
        }
        return items.add(item);
    }

    private static SelectedItem toItem(Columns columns) throws IOException {
        return toItem(
                columns.key(), ObservationKind.of(Kinds.code(columns.kind())).orElseThrow());
    }

    static SelectedItem toItem(FeedApi.ItemKey key, ObservationKind kind) {
        return new SelectedItem(
                new ItemId(key.start() == FeedItem.NO_TIME ? ItemId.NO_TIME : key.start(), key.id()), kind);
    }

    static FixedBitSet subtract(FixedBitSet docs, FixedBitSet others) {
        FixedBitSet rest = docs.clone();
        rest.andNot(others);
        return rest;
    }
}
