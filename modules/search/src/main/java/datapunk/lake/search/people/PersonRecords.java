package datapunk.lake.search.people;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.search.LinkedPerson;
import datapunk.lake.bus.search.PeopleApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.index.Participant;
import datapunk.lake.search.text.Tokens;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.Query;

/** Everything about one person: the records on their page, and their cards. For one request. */
public final class PersonRecords {
    private final PeopleRoster roster;
    private final Person person;
    private final ParticipantScan<PersonId> participants = new ParticipantScan<>(one -> Optional.of(one.alias()));
    private final Set<PersonId> personAndUser;

    /** Finds a person by ID or name; faults as for {@link PeopleApi#RESOLVE}, and {@code person-is-you}. */
    public PersonRecords(PeopleRoster roster, VisibleRecords records, String idOrName) throws IOException {
        this.roster = roster;
        this.person = roster.require(records, idOrName);
        Person user = roster.require(records, PersonId.ME.text());
        if (person.id().equals(user.id())) {
            throw Fault.user("person-is-you", "This person is you. Select the results of a search instead.")
                    .exception();
        }
        personAndUser = new HashSet<>(person.listAliases());
        personAndUser.add(person.id());
        personAndUser.addAll(user.listAliases());
    }

    /** Matches the records in which the person takes part. */
    public Query matchRecords() {
        return Documents.ofAliases(person.listAliases());
    }

    /** Matches the records that have a name in a field of the index. */
    public static Query matchName(String field, String name) {
        return new PhraseQuery(field, Tokens.sequence(name).toArray(String[]::new));
    }

    /** The person's name, or else their ID. */
    public String getName() {
        return person.name().isEmpty() ? person.id().text() : person.name();
    }

    /** The first word of a full name. In "Holm, Maja", it is the first after the comma. */
    public Optional<String> findFirstName() {
        String name = person.name();
        return Stream.of(name.substring(name.indexOf(',') + 1).strip().split("[\\s\\p{Z}]+"))
                .filter(word -> word.matches("\\p{L}[\\p{L}\\p{M}'\u2019-]+"))
                .findFirst()
                .filter(word -> PersonNames.isFull(name) && !word.equals(name));
    }

    /** Lists who else may be this person, going by names alone. */
    public List<LinkedPerson.Alias> listSuggestions() {
        return new Suggestions(person, roster.contacts()).choose(roster.people());
    }

    /** Whether the person takes part in an item that the index does not have, or whether that is their card. */
    public boolean isIn(FeedItem item, List<Participant> participants) {
        return item.kind() == ObservationKind.CONTACT
                ? PersonNames.isFull(person.name())
                        && !person.hasCard()
                        && PersonNames.fold(item.texts().title()).equals(PersonNames.fold(person.name()))
                : participants.stream().anyMatch(this::isPerson);
    }

    /** An alias that only hidden items have is unknown to the roster, so the rules of cards and names decide again. */
    private boolean isPerson(Participant participant) {
        PersonId alias = participant.alias();
        List<Person> known = roster.findKnown(alias);
        if (!known.isEmpty()) {
            return known.stream().anyMatch(one -> one.id().equals(person.id()));
        }
        LinkedContacts contacts = roster.contacts();
        PersonId root = contacts.findRoot(person.id());
        List<PersonId> carded = contacts.findByCard(alias);
        return contacts.findRoot(alias).equals(root)
                || carded.contains(root)
                || (carded.isEmpty()
                        && participant.role() != Participant.Role.USER
                        && participant.isChatOrPhoto()
                        && PersonNames.isFull(participant.name())
                        && contacts.findByName(participant.name()).equals(Set.of(root))
                        && !contacts.isRejected(alias, root));
    }

    /** Lists the person's addresses, numbers and names in sources. */
    public List<String> listAliases() {
        return Stream.concat(person.listAliases().stream().map(PersonId::text), person.listAddresses().stream())
                .distinct()
                .toList();
    }

    /** Lists the IDs of all cards, including outdated ones. */
    public List<UUID> listCards() {
        return person.contacts().stream()
                .flatMap(contact -> ItemId.parse(contact.id()).stream())
                .flatMap(contact -> roster.contacts().index().listCards(contact.item()).stream())
                .distinct()
                .toList();
    }

    /**
     * Whether one of the person's emails, appointments or photos also has a third person. Of two people in an email or
     * an appointment, one is the user, even with an address that the lake does not know as theirs.
     */
    public boolean isShared(Columns document) throws IOException {
        ObservationKind kind = ObservationKind.of(Kinds.code(document.kind())).orElseThrow();
        return !kind.isInConversation() && hasOthers(kind, Set.copyOf(participants.read(document)));
    }

    /** The same for an item that the index does not have. */
    public boolean isShared(ObservationKind kind, List<Participant> all) {
        return !kind.isInConversation()
                && hasOthers(
                        kind,
                        all.stream()
                                .map(one -> isPerson(one) ? person.id() : one.alias())
                                .collect(Collectors.toSet()));
    }

    private boolean hasOthers(ObservationKind kind, Set<PersonId> all) {
        return !personAndUser.containsAll(all) && (all.size() > 2 || kind == ObservationKind.MEDIA);
    }
}
