package datapunk.lake.search.people;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.text.Tokens;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.Query;

/** Everything about one person: the records on their page, and their cards. For one request. */
public final class PersonRecords {
    private static final int PHOTO = Kinds.CODES.indexOf(ObservationKind.MEDIA.code());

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
        personAndUser.addAll(user.listAliases());
    }

    /** Matches the records in which the person takes part. */
    public Query matchRecords() {
        return Documents.ofAliases(person.listAliases());
    }

    /** Matches the records that have the person's name in a field of the index. */
    public Query matchName(String field) {
        return new PhraseQuery(field, Tokens.sequence(person.name()).toArray(String[]::new));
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
        if (ObservationKind.of(Kinds.code(document.kind())).orElseThrow().isInConversation()) {
            return false;
        }
        Set<PersonId> all = Set.copyOf(participants.read(document));
        return !personAndUser.containsAll(all) && (all.size() > 2 || document.kind() == PHOTO);
    }
}
