package datapunk.lake.search.answer;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.HistoryConditions;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.IndexedPlay;
import datapunk.lake.search.people.ExchangeReader;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.search.subject.PlaceCondition;
import datapunk.lake.search.text.Tokens;
import datapunk.lake.timeline.entry.Play;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.FieldExistsQuery;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.Query;
import org.jspecify.annotations.Nullable;

/** Finds places, people, artists and tracks by name, among the data that one caller may read. */
final class NameResolver {

    private final CallerData data;
    private @Nullable PlaceNames places;

    NameResolver(CallerData data) {
        this.data = data;
    }

    List<PlaceNames.PlaceMatch> findPlaces(String name, String id) throws IOException {
        if (!data.allows(KindGroup.PLACES)) {
            return List.of();
        }
        if (places == null) {
            places = new PlaceNames(data);
        }
        return id.isEmpty() ? places.find(name) : places.findById(id);
    }

    /** Finds what the place of a question can mean. A booking may lie in a town that the user has not been to. */
    List<PlaceNames.PlaceMatch> findPlaces(HistoryQuery query) throws IOException {
        String name = query.conditions().place();
        List<PlaceNames.PlaceMatch> found = findPlaces(name, query.conditions().placeId());
        if (!found.isEmpty()
                || query.subject() != Subject.PURCHASES
                || !query.conditions().placeId().isEmpty()) {
            return found;
        }
        String town = Tokens.normalise(name);
        var inTown = new PlaceCondition(
                true, (site, _) -> Tokens.normalise(site.locality().town()).equals(town));
        return town.isEmpty() ? found : List.of(new PlaceNames.PlaceMatch(name, "", "", true, inTown));
    }

    List<ExchangeReader.Partner> findPeople(String nameOrId) throws IOException {
        List<ExchangeReader.Partner> found = data.openExchanges().find(nameOrId);
        return found.isEmpty() ? data.openExchanges().findPresent(nameOrId) : found;
    }

    /**
     * Finds the people whom a name can mean for a subject. A photo tag such as "Maja" is not linked to the contact Maja
     * Holm unless the user says so, and a question about seeing Maja means the tag if the contact was never seen.
     */
    private List<ExchangeReader.Partner> findPeople(Subject subject, String nameOrId) throws IOException {
        List<ExchangeReader.Partner> listed = data.openExchanges().find(nameOrId);
        boolean isAboutSeeing = subject == Subject.ENCOUNTERS || subject == Subject.PHOTOS;
        boolean isId = PersonId.parse(nameOrId).isPresent();
        if (subject == Subject.CONTACT || isId || listed.size() > 1 || (!isAboutSeeing && !listed.isEmpty())) {
            return listed;
        }
        List<ExchangeReader.Partner> seen = data.openExchanges().findPresent(nameOrId);
        return seen.isEmpty() || listed.stream().anyMatch(seen::contains) ? listed : seen;
    }

    /** Finds the artist or track with a name, or else the artists whose names contain it. */
    List<String> findMusic(String text, boolean isTrack) throws IOException {
        String field = isTrack ? Documents.WORDS : Documents.PEOPLE;
        String wanted = Tokens.normalise(text);
        Query query = new BooleanQuery.Builder()
                .add(new PhraseQuery(field, Tokens.sequence(text).toArray(String[]::new)), Occur.FILTER)
                .add(new FieldExistsQuery(IndexedPlay.FIELD), Occur.FILTER)
                .build();
        Set<String> spellings = new HashSet<>();
        data.openIndex().forEach(query, document -> {
            IndexedPlay.Names play = document.readPlayNames();
            spellings.add(isTrack ? play.title() : Play.nameArtist(play.artist()));
        });
        Map<String, String> names = new TreeMap<>();
        spellings.stream().sorted().forEach(name -> names.putIfAbsent(Tokens.normalise(name), name));
        boolean isWhole = isTrack || names.containsKey(wanted);
        names.keySet()
                .removeIf(name -> isWhole ? !name.equals(wanted) : !(" " + name + " ").contains(" " + wanted + " "));
        return List.copyOf(names.values());
    }

    /** Returns the question for each person or artist that it can mean. */
    List<AnswersApi.Candidate> resolve(HistoryQuery query) throws IOException {
        HistoryConditions given = query.conditions();
        String person = given.personId().isEmpty() ? given.person() : given.personId();
        if (query.subject() == Subject.BIRTHDAYS && person.equals(PersonId.ME.text())) {
            return List.of(new AnswersApi.Candidate("", "", query.with(given.withPerson("", person))));
        }
        if (given.hasPerson()) {
            return requireKnown(findPeople(query.subject(), person), "person").stream()
                    .map(one -> new AnswersApi.Candidate(
                            one.name(), one.address(), query.with(given.withPerson(one.name(), one.id()))))
                    .sorted(Comparator.comparing(AnswersApi.Candidate::name))
                    .toList();
        }
        String track = given.track().isEmpty()
                ? ""
                : requireKnown(findMusic(given.track(), true), "track").getFirst();
        List<String> artists =
                given.artist().isEmpty() ? List.of("") : requireKnown(findMusic(given.artist(), false), "artist");
        return artists.stream()
                .map(artist -> new AnswersApi.Candidate(artist, "", query.with(given.withMusic(artist, track))))
                .toList();
    }

    static <T> List<T> requireKnown(List<T> found, String what) {
        if (found.isEmpty()) {
            throw Fault.missing(
                            "name-unknown",
                            "No " + what + " has this name or ID. The operation `rank` lists the known ones.")
                    .exception();
        }
        return found;
    }
}
