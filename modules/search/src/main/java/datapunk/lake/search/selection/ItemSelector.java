package datapunk.lake.search.selection;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.search.MatchApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.bus.store.removal.SelectionApi.Preview;
import datapunk.lake.bus.store.removal.SelectionApi.SelectedItem;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.people.PersonRecords;
import datapunk.lake.search.people.RosterCache;
import datapunk.lake.search.query.CallerRecords;
import datapunk.lake.search.query.Search;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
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
    private final List<String> aliases = new ArrayList<>();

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

    /** Adds everything about a person. */
    public void addPerson(RosterCache rosters, String idOrName) throws IOException {
        var person = new PersonRecords(rosters.read(records), records, idOrName);
        isIncomplete |= !records.snapshot().isCurrent();
        var own = new FixedBitSet(chosen.length());
        var shared = new FixedBitSet(chosen.length());
        Set<UUID> cards = Set.copyOf(person.listCards());
        records.forEachNumbered(
                person.matchRecords(), (doc, columns) -> (person.isShared(columns) ? shared : own).set(doc));
        chosen.or(own);
        if (request.limits().withShared()) {
            chosen.or(shared);
        }
        reasons.put("shared", shared);
        reasons.put("mentions", subtract(subtract(findMentions(person, cards), own), shared));
        MatchApi.Limits limits = request.limits();
        if (limits.except().isEmpty() && unwanted.isEmpty() && (limits.withShared() || shared.cardinality() == 0)) {
            aliases.addAll(person.listAliases());
        }
        cards.stream()
                .map(card -> new SelectedItem(new ItemId(ItemId.NO_TIME, card), ObservationKind.CONTACT))
                .filter(card -> !request.limits().except().contains(card.id())
                        && !unwanted.contains(card.kind().code()))
                .forEach(items::add);
    }

    /** The notices of a chat with the person have its name, but the store adds them to the selection. */
    private FixedBitSet findMentions(PersonRecords person, Set<UUID> cards) throws IOException {
        var mentions = new FixedBitSet(chosen.length());
        FixedBitSet named = records.findMatches(person.matchName(Documents.PEOPLE));
        records.forEachNumbered(person.matchName(Documents.WORDS), (doc, columns) -> {
            boolean isNotice = named.get(doc)
                    && Kinds.code(columns.kind()).equals(ObservationKind.CHAT.code())
                    && !columns.hasParticipants();
            if (!isNotice && !cards.contains(columns.key().id())) {
                mentions.set(doc);
            }
        });
        return mentions;
    }

    /** Returns the items; fault {@code selection-too-large}. */
    public MatchApi.FoundItems finish() throws IOException {
        var derived = new FixedBitSet(chosen.length());
        var selected = new FixedBitSet(chosen.length());
        chosen.andNot(excepted);
        records.forEachNumbered(MatchAllDocsQuery.INSTANCE, (doc, columns) -> {
            if (unwanted.contains(Kinds.code(columns.kind()))) {
                excepted.set(doc);
            } else if (chosen.get(doc) && records.snapshot().derived(doc).isPresent()) {
                derived.set(doc);
            } else if (chosen.get(doc)) {
                selected.set(doc);
                add(columns);
            }
        });
        reasons.put("derived", derived);
        Map<String, Integer> kinds = new TreeMap<>();
        items.forEach(item -> kinds.merge(item.kind().code(), 1, Integer::sum));
        Map<String, Integer> includes = new TreeMap<>();
        Map<String, Integer> stays = new TreeMap<>();
        reasons.forEach((reason, docs) -> {
            includes.put(reason, (int) FixedBitSet.intersectionCount(docs, selected));
            stays.put(reason, subtract(subtract(docs, selected), excepted).cardinality());
        });
        return new MatchApi.FoundItems(
                List.copyOf(items), new Preview(kinds, includes, stays, isIncomplete), List.copyOf(aliases));
    }

    private void add(Columns columns) throws IOException {
        if (items.size() >= SelectionApi.MAX_ITEMS) {
            throw Fault.user(
                            "selection-too-large",
                            String.format(
                                    Locale.ROOT,
                                    "A selection can have at most %,d items. Search in a shorter period, or for fewer kinds.",
                                    SelectionApi.MAX_ITEMS))
                    .exception();
        }
        FeedApi.ItemKey key = columns.key();
        items.add(new SelectedItem(
                new ItemId(key.start() == FeedItem.NO_TIME ? ItemId.NO_TIME : key.start(), key.id()),
                ObservationKind.of(Kinds.code(columns.kind())).orElseThrow()));
    }

    private static FixedBitSet subtract(FixedBitSet docs, FixedBitSet others) {
        FixedBitSet rest = docs.clone();
        rest.andNot(others);
        return rest;
    }
}
