package datapunk.lake.search.selection;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.search.LinkedPerson.Alias;
import datapunk.lake.bus.search.MatchApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.bus.store.removal.SelectionApi.SelectedItem;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.index.Participant;
import datapunk.lake.search.people.PersonRecords;
import datapunk.lake.search.people.RosterCache;
import datapunk.lake.search.query.CallerRecords;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.search.MatchNoDocsQuery;
import org.apache.lucene.util.FixedBitSet;

/**
 * Finds the records of a person, and those that may be theirs. For one request.
 *
 * <p>The photos that are tagged only "Joost" may show Joost de Wit or another Joost, and so may a note that says "Call
 * Joost". Both are counted and offered, and are selected only if the request asks for them.
 */
final class PersonSelector {
    private final CallerRecords records;
    private final MatchApi.PersonChoice choice;
    private final Set<String> unwanted;
    private final boolean withShared;
    private final Findings person;
    private final Map<Alias, Findings> candidates = new LinkedHashMap<>();

    /** What has been found of one person: documents of the index, and the items that it does not have or only in part. */
    private record Findings(PersonRecords person, FixedBitSet own, FixedBitSet shared, List<Unindexed> items) {}

    /** A card, or a hidden item. */
    record Unindexed(SelectedItem item, boolean isHidden, boolean isShared) {}

    /** Finds them all; faults as for {@link PersonRecords}. */
    PersonSelector(RosterCache rosters, CallerRecords records, MatchApi.FindItems request) throws IOException {
        this.records = records;
        this.choice = request.person().orElseThrow();
        this.unwanted = request.limits().exceptKinds().stream()
                .map(ObservationKind::code)
                .collect(Collectors.toSet());
        this.withShared = request.limits().withShared();
        var roster = rosters.read(records);
        this.person = find(new PersonRecords(roster, records, choice.idOrName()));
        for (Alias alias : person.person().listSuggestions()) {
            candidates.put(alias, find(new PersonRecords(roster, records, alias.id())));
        }
        for (String id : choice.aliases()) {
            if (candidates.keySet().stream().noneMatch(alias -> alias.id().equals(id))) {
                throw Fault.user(
                                "alias-unknown",
                                "\"" + id + "\" is not among the names that may be this person's. Select the person"
                                        + " without it to list them, or link it to the person first.")
                        .exception();
            }
        }
        records.snapshot().forEachHidden(this::addHidden);
    }

    private Findings find(PersonRecords one) throws IOException {
        int size = records.findMatches(MatchNoDocsQuery.INSTANCE).length();
        var found = new Findings(one, new FixedBitSet(size), new FixedBitSet(size), new ArrayList<>());
        records.forEachNumbered(one.matchRecords(), (doc, columns) -> {
            if (!unwanted.contains(Kinds.code(columns.kind()))) {
                (one.isShared(columns) ? found.shared() : found.own()).set(doc);
            }
        });
        if (!unwanted.contains(ObservationKind.CONTACT.code())) {
            one.listCards().stream()
                    .map(card -> new SelectedItem(new ItemId(ItemId.NO_TIME, card), ObservationKind.CONTACT))
                    .forEach(card -> found.items().add(new Unindexed(card, false, false)));
        }
        return found;
    }

    /** A hidden item counts for the first who is in it, as a shown one counts for the person before any alias. */
    private void addHidden(FeedItem item) {
        if (unwanted.contains(item.kind().code())) {
            return;
        }
        List<Participant> participants = Participant.readAll(item);
        Stream.concat(Stream.of(person), candidates.values().stream())
                .filter(found -> found.person().isIn(item, participants))
                .findFirst()
                .ifPresent(found -> found.items()
                        .add(new Unindexed(
                                ItemSelector.toItem(item.key(), item.kind()),
                                true,
                                found.person().isShared(item.kind(), participants))));
    }

    private Stream<Findings> streamChosen() {
        return Stream.concat(
                Stream.of(person),
                candidates.entrySet().stream()
                        .filter(candidate ->
                                choice.aliases().contains(candidate.getKey().id()))
                        .map(Map.Entry::getValue));
    }

    /** The documents that have nobody else, of the person and the chosen aliases. */
    FixedBitSet listOwn() {
        return unite(streamChosen().map(Findings::own));
    }

    /** Those that also have other people. */
    FixedBitSet listShared() {
        return ItemSelector.subtract(unite(streamChosen().map(Findings::shared)), listOwn());
    }

    /** Their cards and hidden items. */
    List<Unindexed> listUnindexed() {
        return streamChosen().flatMap(found -> found.items().stream()).toList();
    }

    /** The other documents that have the whole name. */
    FixedBitSet findMentions() throws IOException {
        return findMentions(person.person().getName(), false);
    }

    /** Those that have only the first name, and not as that of somebody who takes part. */
    FixedBitSet findFirstNameMentions() throws IOException {
        Optional<String> name = person.person().findFirstName();
        return name.isEmpty()
                ? unite(Stream.empty())
                : ItemSelector.subtract(findMentions(name.get(), true), findMentions());
    }

    /** The notices of a chat with the person have its name, but the store adds them to the selection. */
    private FixedBitSet findMentions(String name, boolean isFirstName) throws IOException {
        FixedBitSet mentions = unite(Stream.empty());
        FixedBitSet named = records.findMatches(PersonRecords.matchName(Documents.PEOPLE, name));
        records.forEachNumbered(PersonRecords.matchName(Documents.WORDS, name), (doc, columns) -> {
            String kind = Kinds.code(columns.kind());
            boolean isNotice = kind.equals(ObservationKind.CHAT.code()) && !columns.hasParticipants();
            if (!(named.get(doc) && (isNotice || isFirstName))
                    && !kind.equals(ObservationKind.CONTACT.code())
                    && records.snapshot().derived(doc).isEmpty()) {
                mentions.set(doc);
            }
        });
        Stream.concat(Stream.of(person), candidates.values().stream()).forEach(found -> {
            mentions.andNot(found.own());
            mentions.andNot(found.shared());
        });
        return mentions;
    }

    /** Offers each alias with the number of items that choosing it adds to the person's. */
    MatchApi.Offers listOffers() {
        List<MatchApi.OfferedAlias> offered = new ArrayList<>();
        candidates.forEach((alias, found) -> {
            int items =
                    ItemSelector.subtract(listTaken(found), listTaken(person)).cardinality()
                            + (int) found.items().stream()
                                    .filter(item -> withShared || !item.isShared())
                                    .count();
            boolean isChosen = choice.aliases().contains(alias.id());
            if (items > 0 || isChosen) {
                offered.add(new MatchApi.OfferedAlias(alias.id(), alias.name(), alias.sources(), items, isChosen));
            }
        });
        return new MatchApi.Offers(person.person().findFirstName().orElse(""), offered);
    }

    private FixedBitSet listTaken(Findings found) {
        return unite(withShared ? Stream.of(found.own(), found.shared()) : Stream.of(found.own()));
    }

    /** Names the person. The links to the aliases go only if {@code isWhole}. */
    SelectionApi.Subject describe(boolean isWhole) {
        return new SelectionApi.Subject(
                person.person().getName(),
                streamChosen()
                        .filter(_ -> isWhole)
                        .flatMap(found -> found.person().listAliases().stream())
                        .toList());
    }

    private FixedBitSet unite(Stream<FixedBitSet> sets) {
        var all = new FixedBitSet(person.own().length());
        sets.forEach(all::or);
        return all;
    }
}
