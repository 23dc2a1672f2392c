package datapunk.lake.search.answer;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi.Outcome;
import datapunk.lake.bus.search.AnswersApi.Reason;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.HistoryQueryReader;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.PlaceDirectory;
import datapunk.lake.search.people.ExchangeReader;
import datapunk.lake.search.question.Cue;
import datapunk.lake.search.question.NameLookup;
import datapunk.lake.search.subject.BirthdayFacts;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.search.subject.PurchaseFacts;
import datapunk.lake.search.subject.RecordKind;
import datapunk.lake.search.subject.RecordTitles;
import datapunk.lake.search.subject.SpendingFacts;
import datapunk.lake.search.text.Tokens;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.MonthDay;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.search.FuzzyTermsEnum;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Tells the parser which words are names in the data that one caller may read. For one request. */
final class CallerNames implements NameLookup {
    /** Spam has many more words near a name, and none of them is a name. */
    private static final int MAX_SIMILAR = 20;

    private final CallerData data;
    private final AnswerEngine engine;
    private final NameResolver resolver;
    private @Nullable PlaceNames places;

    /** A question may be parsed many times, for each language, typo and shorter form. */
    private final Map<List<Object>, Fit> fits = new HashMap<>();

    private interface Lookup<T> {
        T run() throws IOException;
    }

    CallerNames(CallerData data, AnswerEngine engine) {
        this.data = data;
        this.engine = engine;
        resolver = engine.names();
    }

    @Override
    public Fit test(Cue kind, String text) {
        return fits.computeIfAbsent(List.of(kind, text), _ -> look(() -> findFit(kind, text)));
    }

    private Fit findFit(Cue kind, String text) throws IOException {
        if (kind == Cue.PLACE_NAME) {
            return resolver.findPlaces(text, "").stream()
                    .findFirst()
                    .map(place ->
                            !place.isExact() ? Fit.PART : place.condition().isArea() ? Fit.AREA : Fit.WHOLE)
                    .orElse(Fit.NONE);
        }
        List<String> names = kind == Cue.PERSON_NAME
                ? resolver.findPeople(text).stream()
                        .map(ExchangeReader.Partner::name)
                        .toList()
                : resolver.findMusic(text, kind == Cue.TRACK_NAME);
        return names.stream()
                .findFirst()
                .map(name -> Tokens.normalise(name).equals(Tokens.normalise(text)) ? Fit.WHOLE : Fit.PART)
                .orElse(Fit.NONE);
    }

    @Override
    public boolean hasTitle(Subject subject, String words) {
        Fit fit = fits.computeIfAbsent(
                List.of(subject, words), _ -> look(() -> findTitle(subject, words)) ? Fit.PART : Fit.NONE);
        return fit != Fit.NONE;
    }

    private boolean findTitle(Subject subject, String words) throws IOException {
        return switch (subject) {
            case SPENDING -> SpendingFacts.hasTitle(data, words);
            case PURCHASES -> PurchaseFacts.mayHaveTitle(data, words);
            default ->
                RecordKind.of(subject).isPresent()
                        ? RecordTitles.exists(data, subject, words)
                        : hasRecord(subject, "title", words);
        };
    }

    @Override
    public boolean hasCounterparty(String words) {
        return SpendingFacts.hasCounterparty(data, words);
    }

    /** An answer that waits for the index counts, so that a delay does not change how a question is read. */
    @Override
    public boolean hasAnswer(HistoryQuery query) {
        return look(() -> isAnswered(query, Set.of(Reason.AMBIGUOUS, Reason.INDEXING)));
    }

    @Override
    public boolean hasTripTo(String place) {
        Fit fit = fits.computeIfAbsent(
                List.of(place), _ -> look(() -> hasRecord(Subject.TRIPS, "place", place)) ? Fit.AREA : Fit.NONE);
        return fit != Fit.NONE;
    }

    /** Asks for the last record with one condition. A name with several meanings counts as found. */
    private boolean hasRecord(Subject subject, String condition, String value) throws IOException {
        Map<String, String> fields =
                Map.of("operation", "last", "subject", RecordJson.toCode(subject), condition, value);
        return isAnswered(
                new HistoryQueryReader(name -> Optional.ofNullable(fields.get(name))).read(), Set.of(Reason.AMBIGUOUS));
    }

    private boolean isAnswered(HistoryQuery query, Set<Reason> accepted) throws IOException {
        try {
            Outcome outcome = engine.answer(query, 0, OptionalInt.of(1));
            return outcome.unanswered()
                    .map(one -> accepted.contains(one.reason()))
                    .orElse(true);
        } catch (FaultException e) {
            if (Set.of("api-key-forbidden", "question-invalid", "name-unknown")
                    .contains(e.fault().code())) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public Optional<String> findPlaceKind(String word) {
        return look(() -> {
            if (places == null && data.allows(KindGroup.PLACES)) {
                places = new PlaceNames(data);
            }
            return places == null ? Optional.empty() : places.findKind(word);
        });
    }

    @Override
    public Optional<MonthDay> findBirthday(String person) {
        return look(() -> {
            List<String> ids = person.isEmpty()
                    ? List.of(PersonId.ME.text())
                    : resolver.findPeople(person).stream()
                            .map(ExchangeReader.Partner::id)
                            .toList();
            return ids.size() == 1 ? BirthdayFacts.find(data, ids.getFirst()) : Optional.empty();
        });
    }

    /** A word that the caller's own records have is taken to be spelt correctly. */
    @Override
    public Set<String> listSimilarWords(String word) {
        return look(() -> {
            Set<String> similar = new HashSet<>();
            if (data.openIndex().exists(new TermQuery(new Term(Documents.WORDS, word)))) {
                return similar;
            }
            if (data.allows(KindGroup.PLACES)) {
                PlaceDirectory directory = data.openIndex().snapshot().directory();
                Stream.concat(directory.places().keySet().stream(), directory.areas().keySet().stream())
                        .forEach(name -> similar.addAll(List.of(name.split(" ", -1))));
            }
            similar.addAll(listIndexedWords(word));
            return similar;
        });
    }

    private Set<String> listIndexedWords(String word) throws IOException {
        Set<String> found = new HashSet<>();
        Terms terms = MultiTerms.getTerms(data.openIndex().snapshot().reader(), Documents.WORDS);
        if (terms != null) {
            var near = new FuzzyTermsEnum(terms, new Term(Documents.WORDS, word), 1, 0, true);
            for (BytesRef term = near.next(); term != null && found.size() < MAX_SIMILAR; term = near.next()) {
                String other = term.utf8ToString();
                if (data.openIndex().exists(new TermQuery(new Term(Documents.WORDS, other)))) {
                    found.add(other);
                }
            }
        }
        return found;
    }

    private static <T> T look(Lookup<T> lookup) {
        try {
            return lookup.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
