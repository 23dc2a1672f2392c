package datapunk.lake.search.people;

import datapunk.lake.bus.store.PersonId;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.Participant;
import datapunk.lake.search.index.Participant.Role;
import datapunk.lake.search.text.Tokens;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.Query;

/** Finds out with whom the user exchanged an email, a message or a call, and in which direction. For one request. */
public final class ExchangeReader {
    private final VisibleRecords records;
    private final PeopleRoster roster;
    private final Set<PersonId> user;
    private final ParticipantScan<Party> scan = new ParticipantScan<>(this::identify);

    /** A person other than the user, with an address or number that tells namesakes apart. */
    public record Partner(String id, String name, String address) {}

    /** The partners are the recipients of what the user sent, or else the sender. A newsletter's sender is bulk. */
    public record Exchange(String source, boolean isSent, boolean isBulk, List<Partner> partners) {}

    /** A participant, and the people whom it stands for. Several may share an address. */
    public record Party(Participant participant, boolean isUser, List<Partner> partners) {}

    /** Reads the exchanges of the people in a roster. */
    public ExchangeReader(VisibleRecords records, PeopleRoster roster) throws IOException {
        this.records = records;
        this.roster = roster;
        this.user = Set.copyOf(roster.require(records, PersonId.ME.text()).listAliases());
    }

    /** Finds the people with an ID, address, number, name or part of a name. */
    public List<Partner> find(String text) throws IOException {
        Optional<PersonId> id = PersonId.parse(text);
        List<Person> known = id.isPresent() ? roster.find(records, id.get()) : roster.findByName(text);
        if (known.isEmpty() && id.isEmpty()) {
            return findSenders(text);
        }
        return known.stream()
                .filter(person -> !person.id().equals(PersonId.ME))
                .map(ExchangeReader::describe)
                .toList();
    }

    /** Those who have only sent emails are not in the roster, and are found by their whole name. */
    private List<Partner> findSenders(String text) throws IOException {
        String name = PersonNames.fold(text);
        return findParticipants(
                text,
                one -> one.role().isSender() && PersonNames.fold(one.name()).equals(name));
    }

    /** Finds the people in appointments and photos by a name or part of it, also if they are not listed. */
    public List<Partner> findPresent(String text) throws IOException {
        String name = PersonNames.fold(text);
        return findParticipants(
                text, one -> one.role() == Role.PRESENT && PersonNames.contains(PersonNames.fold(one.name()), name));
    }

    private List<Partner> findParticipants(String text, Predicate<Participant> isWanted) throws IOException {
        Map<String, Partner> found = new TreeMap<>();
        var named = new ParticipantScan<Party>(
                one -> isWanted.test(one) ? identify(one).filter(party -> !party.isUser()) : Optional.empty());
        Query query = new BooleanQuery.Builder()
                .add(new PhraseQuery(Documents.PEOPLE, Tokens.sequence(text).toArray(String[]::new)), Occur.FILTER)
                .add(Documents.WITH_PARTICIPANTS, Occur.FILTER)
                .build();
        records.forEach(
                query,
                document -> named.read(document)
                        .forEach(party -> party.partners().forEach(one -> found.put(one.id(), one))));
        return List.copyOf(found.values());
    }

    /** Matches the records in which the person with an ID takes part. */
    public Query match(String id) throws IOException {
        return Documents.ofAliases(roster.require(records, id).listAliases());
    }

    /** Lists the participants of any document. The list is valid until the next call. */
    public List<Party> listParties(Columns document) throws IOException {
        return document.hasParticipants() ? scan.read(document) : List.of();
    }

    /** Reads a document that has participants. */
    public Exchange read(Columns document) throws IOException {
        List<Party> parties = scan.read(document);
        boolean isSent = false;
        boolean isBulk = false;
        for (Party party : parties) {
            Role role = party.participant().role();
            // A chat without directions names its partner as the recipient only of the user's messages.
            isSent |= role.isSender() ? party.isUser() : party.participant().isChatOrPhoto() && !party.isUser();
            isBulk |= role == Role.BULK_SENDER;
        }
        List<Partner> partners = new ArrayList<>(1);
        for (Party party : parties) {
            if (!party.isUser() && party.participant().role().isSender() != isSent) {
                partners.addAll(party.partners());
            }
        }
        return new Exchange(
                parties.getFirst().participant().source(),
                isSent,
                isBulk && !isSent,
                partners.size() < 2 ? partners : partners.stream().distinct().toList());
    }

    private Optional<Party> identify(Participant participant) {
        String alias = participant.alias().text();
        List<Partner> known = roster.findKnown(participant.alias()).stream()
                .map(ExchangeReader::describe)
                .toList();
        var stranger = new Partner(alias, participant.name().isEmpty() ? alias : participant.name(), alias);
        return Optional.of(new Party(
                participant, user.contains(participant.alias()), known.isEmpty() ? List.of(stranger) : known));
    }

    private static Partner describe(Person person) {
        String address = Stream.concat(
                        person.listAddresses().stream(),
                        person.listAliases().stream().map(PersonId::text))
                .findFirst()
                .orElse("");
        return new Partner(person.id().text(), person.name().isEmpty() ? address : person.name(), address);
    }
}
