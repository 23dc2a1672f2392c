package datapunk.lake.search.people;

import datapunk.lake.bus.store.PersonId;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.Participant;
import datapunk.lake.search.text.Tokens;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.Query;
import org.jspecify.annotations.Nullable;

/** Turns the people that a search names into queries. The roster is read only if there are any. For one search. */
public final class PersonFilter {
    private final VisibleRecords records;
    private final RosterCache rosters;
    private @Nullable PeopleRoster roster;

    /** Names and IDs mean people as their pages show them. */
    public PersonFilter(VisibleRecords records, RosterCache rosters) {
        this.records = records;
        this.rosters = rosters;
    }

    /** The records of the person with an ID, or else those that {@link #matchName} finds. */
    public Query matchIdOrName(String text, boolean onlyPhotos) throws IOException {
        if (!isId(text)) {
            return matchName(text);
        }
        // Reading a long chat only to filter it out would take longer than finding the photos.
        return Documents.ofAliases(readRoster().require(records, text).listAliases().stream()
                .filter(alias -> !onlyPhotos || alias.text().startsWith(Participant.PHOTOS + ":"))
                .toList());
    }

    /** An address or number that nobody has is no ID, because it may be a part of one. */
    private boolean isId(String text) throws IOException {
        Optional<PersonId> address = PersonId.parseAddress(text.strip());
        return address.isPresent()
                ? !readRoster().find(records, address.get()).isEmpty()
                : PersonId.parse(text).isPresent();
    }

    /** The records in which a name or address has these words, and the records of the contacts whose name has them. */
    public Query matchName(String text) throws IOException {
        Query words = new PhraseQuery(Documents.PEOPLE, Tokens.sequence(text).toArray(String[]::new));
        if (!records.hasContacts()) {
            return words;
        }
        PeopleRoster all = readRoster();
        String name = PersonNames.fold(text);
        Set<PersonId> exact = all.contacts().findByName(text);
        List<Person> only = exact.size() == 1 && PersonNames.isFull(text)
                ? all.find(records, exact.iterator().next())
                : List.of();
        Stream<Person> people =
                only.isEmpty() ? all.people().stream().filter(person -> isExpanded(person, name)) : only.stream();
        List<PersonId> aliases =
                people.flatMap(person -> person.listAliases().stream()).toList();
        var byWords = new BooleanQuery.Builder().add(words, Occur.FILTER);
        for (Person person : only) {
            byWords.add(matchNamesakes(person, name), Occur.MUST_NOT);
        }
        return new BooleanQuery.Builder()
                .add(byWords.build(), Occur.SHOULD)
                .add(Documents.ofAliases(aliases), Occur.SHOULD)
                .build();
    }

    /**
     * The records in which a contact's name alone does not count. If the card has no email address, or is the user's
     * own, other records with the name are more likely to be that person's than a namesake's.
     */
    private Query matchNamesakes(Person person, String name) throws IOException {
        boolean isUser =
                readRoster().require(records, PersonId.ME.text()).names().contains(name);
        return !isUser && !person.listAddresses().isEmpty()
                ? Documents.WITH_PARTICIPANTS
                : Documents.ofAliases(readRoster().contacts().listRejected(person.id()));
    }

    private boolean isExpanded(Person person, String name) {
        return (person.hasCard() || person.isListed())
                && person.names().stream().anyMatch(one -> PersonNames.contains(one, name));
    }

    private PeopleRoster readRoster() throws IOException {
        if (roster == null) {
            roster = rosters.read(records);
        }
        return roster;
    }
}
