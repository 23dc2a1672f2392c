package datapunk.lake.search.query;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchHit.Match;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.search.SearchRequest.Mode;
import datapunk.lake.bus.search.SearchRequest.Sort;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.search.SearchStatus.State;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.WholeTitles;
import datapunk.lake.search.people.PersonFilter;
import datapunk.lake.search.people.RosterCache;
import datapunk.lake.search.syntax.FilterParser;
import datapunk.lake.search.syntax.ParsedQuery;
import datapunk.lake.search.text.Highlighter;
import datapunk.lake.search.text.Tokens;
import datapunk.lake.search.vector.AccountVectors;
import datapunk.lake.search.vector.Coverage.Neighbour;
import datapunk.lake.search.vector.Embedder;
import java.io.IOException;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.MatchNoDocsQuery;
import org.apache.lucene.search.Query;
import org.jspecify.annotations.Nullable;

/** One search, from the request to its page of results. */
public final class Search {
    /** How often a page is filled up when the index still has records that were removed. */
    private static final int MAX_ROUNDS = 5;

    /** Titles are returned whole, so a page with very long ones ends early. */
    private static final int MAX_TITLE_CHARS = 1 << 20;

    private static final int LOADED_AT_ONCE = 50;
    private static final int LIKE_WORDS = 50;

    private final SearchRequest request;
    private final Matcher visible;
    private final Matcher matcher;
    private final PersonFilter persons;
    private final Places places;
    private final ParsedQuery parsed;
    private final WordQuery words;
    private final Optional<ResultId.Found> original;

    /** How the results are found. */
    private record Plan(Mode mode, Query query, Fusion fusion, Optional<String> notice) {}

    /** Prepares a search that has passed {@link Requests#check}. */
    public Search(SearchRequest request, IndexSnapshot snapshot, RosterCache rosters) throws IOException {
        this.request = request;
        visible = new Matcher(snapshot, RecordFilter.visible(request.allowed(), snapshot, request.zone()));
        places = new Places(visible);
        persons = new PersonFilter(
                new CallerRecords(visible), rosters, request.filters().linked());
        original = request.like().isEmpty()
                ? Optional.empty()
                : Optional.of(ResultId.parse(request.like().get()).find(visible));
        if (original.isPresent()) {
            parsed = ParsedQuery.withoutFilters(firstWords(original.get()));
        } else if (request.parse()) {
            parsed = parse();
        } else {
            parsed = ParsedQuery.withoutFilters(request.text());
        }
        words = buildWords(parsed);
        int excluded = original.map(ResultId.Found::doc).orElse(-1);
        matcher = new Matcher(snapshot, visible.filter().and(request, parsed, places), excluded);
    }

    private WordQuery buildWords(ParsedQuery query) throws IOException {
        List<Query> people = new ArrayList<>();
        if (!request.filters().person().isBlank()) {
            boolean onlyPhotos = request.filters().kinds().equals(List.of(ObservationKind.MEDIA.code()));
            people.add(persons.matchIdOrName(request.filters().person(), onlyPhotos));
        }
        for (String name : query.values(ParsedQuery.PERSON)) {
            people.add(persons.matchName(name));
        }
        return new WordQuery(query, people, visible, showsPlaces());
    }

    /** A name is a filter only if the chosen kinds have it, and those are known after a first pass. */
    private ParsedQuery parse() {
        ZonedDateTime now = ZonedDateTime.now(request.zone());
        ParsedQuery first =
                FilterParser.parse(request.text(), new KnownNames(visible, places, persons, showsPlaces()), now);
        if (first.values(ParsedQuery.PERSON).isEmpty()) {
            return first;
        }
        var chosen = new Matcher(visible.snapshot(), visible.filter().andKinds(request, first));
        return FilterParser.parse(request.text(), new KnownNames(chosen, places, persons, showsPlaces()), now);
    }

    /** The photos that pass the filters of this search, for Immich to rank. */
    public PhotoCandidates selectPhotos() {
        return new PhotoCandidates(request, matcher, words.constraints(), parsed.meaning());
    }

    /** The texts that pass the filters of this search, for quoting from. */
    public TextCandidates selectTexts() {
        return new TextCandidates(request, parsed, words, matcher, places);
    }

    /** The whole record of a result. */
    public static SearchApi.FoundRecord read(SearchApi.ReadRecord request, IndexSnapshot snapshot) throws IOException {
        var visible = new Matcher(snapshot, RecordFilter.visible(request.allowed(), snapshot, ZoneOffset.UTC));
        ResultId.Found found = ResultId.parse(request.id()).find(visible);
        var plain = new Highlighter(Set.of(), Set.of(), List.of());
        SearchHit hit = new Hits(
                        snapshot,
                        visible.filter().period(),
                        plain,
                        request.allowed().contains(KindGroup.PLACES),
                        ZoneOffset.UTC)
                .of(found.doc(), found.record(), Match.FILTER);
        return new SearchApi.FoundRecord(
                request.id(),
                hit.kind(),
                hit.source(),
                hit.time(),
                found.record().texts(),
                found.record().files(),
                hit.isCancelled());
    }

    /** The times that a place filter matches. */
    public static SearchApi.Visits findVisits(SearchApi.ReadVisits request, IndexSnapshot snapshot) {
        Requests.check(request);
        var visible = new Matcher(snapshot, RecordFilter.visible(request.allowed(), snapshot, ZoneOffset.UTC));
        List<Period> visits = new Places(visible).filter(request.place()).visits();
        if (visits.isEmpty()) {
            throw Fault.missing(
                            "place-not-visited",
                            "The timeline has no visit to a country, region, town or place of that name."
                                    + " Check the spelling, or use dates instead.")
                    .exception();
        }
        return new SearchApi.Visits(visits);
    }

    /** Runs it. If the scope closes, it stops before the next batch of results. */
    public SearchResults run(AccountVectors vectors, Embedder embedder, RequestScope scope) throws IOException {
        Plan plan = plan(vectors, embedder);
        Sort sort = request.page().sort();
        Match wordMatch = words.hasText() ? Match.WORDS : Match.FILTER;
        Fusion fusion = applyPreferences(plan).putFirst(plan.mode() == Mode.MEANING ? List.of() : findTitled());
        var ranking = new Ranking(matcher, plan.query(), wordMatch, fusion, sort);
        List<SearchHit> hits = new ArrayList<>();
        Candidate last = fill(hits, ranking, scope);
        // An index that is behind could suggest a word that was just deleted.
        boolean isCurrent = matcher.snapshot().isCurrent();
        boolean hasCorrections = isCurrent && plan.mode() != Mode.MEANING && original.isEmpty();
        return new SearchResults(
                hits,
                Optional.ofNullable(last).map(candidate -> candidate.cursor(sort)),
                ranking.counts(),
                plan.mode(),
                original.isPresent() ? "" : parsed.text(),
                parsed.filters(),
                parsed.unknownOperators(),
                hasCorrections ? words.corrections() : List.of(),
                plan.notice(),
                !isCurrent);
    }

    private Plan plan(AccountVectors vectors, Embedder embedder) throws IOException {
        Mode mode = request.mode().orElse(original.isPresent() ? Mode.MEANING : Mode.HYBRID);
        String text = original.map(found -> Documents.embeddingText(found.record()))
                .orElseGet(() -> request.mode().isEmpty() ? corrected(embedder) : parsed.meaning());
        if (original.isPresent() && !words.hasText()) {
            return new Plan(mode, MatchNoDocsQuery.INSTANCE, Fusion.NONE, Optional.empty());
        }
        var byWords = new Plan(Mode.WORDS, words.matches(), Fusion.NONE, Optional.empty());
        // Places are not embedded, so the records that mention a category would outrank its places.
        boolean isCategory =
                request.mode().isEmpty() && original.isEmpty() && matcher.exists(WordQuery.matchCategory(parsed));
        if (mode == Mode.WORDS || text.isBlank() || isCategory) {
            return byWords;
        }
        var meaning = new Meaning(vectors, embedder, matcher);
        List<Candidate> best = mode == Mode.HYBRID ? Fusion.bestByWords(matcher, byWords.query()) : List.of();
        boolean isAutomatic = request.mode().isEmpty();
        if (isAutomatic
                && original.isEmpty()
                && meaning.state() == State.ON
                && !meaning.knows(words.language(), best)) {
            return byWords;
        }
        if (isAutomatic && embedder.isLoading() && meaning.state() == State.ON) {
            return new Plan(Mode.WORDS, byWords.query(), Fusion.NONE, Optional.of(Meaning.LOADING_NOTICE));
        }
        Optional<Meaning.Nearest> nearest = meaning.nearest(text, original.isEmpty(), words.constraints());
        if (nearest.isEmpty()) {
            boolean isWorthSaying = !isAutomatic || meaning.state() == State.UNAVAILABLE;
            return new Plan(
                    Mode.WORDS,
                    byWords.query(),
                    Fusion.NONE,
                    Optional.of(meaning.notice()).filter(_ -> isWorthSaying));
        }
        Query query = mode == Mode.HYBRID ? byWords.query() : MatchNoDocsQuery.INSTANCE;
        int limit = mode == Mode.HYBRID ? Fusion.DEPTH : Integer.MAX_VALUE;
        if (isAutomatic && !nearest.get().neighbours().isEmpty()) {
            var fusion = new ScoreFusion(nearest.get(), embedder);
            fusion.addWords(best, words, matcher);
            return new Plan(mode, query, fusion.finish(text, limit), Optional.empty());
        }
        List<Neighbour> similar =
                nearest.get().neighbours().stream().limit(limit).toList();
        return new Plan(
                mode, query, Fusion.mergeByRank(best, similar, nearest.get().isWaiting()), Optional.empty());
    }

    private Fusion applyPreferences(Plan plan) throws IOException {
        if (parsed.preferences().isEmpty()) {
            return plan.fusion();
        }
        RecordFilter preferred = matcher.filter().and(request, parsed.require(parsed.preferences()), places);
        return Preferences.promote(plan.fusion(), plan.query(), matcher, new Matcher(matcher.snapshot(), preferred));
    }

    /**
     * Finds the records whose whole title is the query, such as the email "Dinner in Paris 2019", whatever filters its
     * plain words made. A single word such as "photos" or "today" is only a filter.
     */
    private List<Candidate> findTitled() throws IOException {
        ParsedQuery literal = request.parse() ? parsed.keepOnlyOperators() : parsed;
        Query title = WholeTitles.match(literal.meaning());
        if (original.isPresent() || (literal.parts().size() == 1 && !words.hasText()) || !visible.exists(title)) {
            return List.of();
        }
        words.markWords(Tokens.sequence(literal.meaning()));
        Query allowed = new BooleanQuery.Builder()
                .add(title, Occur.FILTER)
                .add(buildWords(literal).constraints(), Occur.FILTER)
                .build();
        return new Matcher(visible.snapshot(), visible.filter().and(request, literal, places))
                .top(allowed, Sort.NEWEST, Fusion.DEPTH, null, Match.WORDS, _ -> true);
    }

    /** Adds a page of results. Returns the last candidate that was used, or null if there are no more. */
    private @Nullable Candidate fill(List<SearchHit> hits, Ranking ranking, RequestScope scope) throws IOException {
        var loader = new Hits(
                matcher.snapshot(), matcher.filter().period(), words.highlighter(), showsPlaces(), request.zone());
        SearchRequest.Page page = request.page();
        Candidate last = page.after()
                .map(cursor -> Candidate.ofCursor(cursor, page.sort()))
                .orElse(null);
        long titleChars = 0;
        for (int round = 0; round < MAX_ROUNDS && hits.size() < page.limit(); round++) {
            int wanted = page.limit() - hits.size();
            List<Candidate> found = ranking.page(wanted + 1, last);
            int usable = Math.min(wanted, found.size());
            for (int from = 0; from < usable; from += LOADED_AT_ONCE) {
                scope.requireOpen();
                if (titleChars > MAX_TITLE_CHARS) {
                    return last;
                }
                List<Candidate> used = found.subList(from, Math.min(usable, from + LOADED_AT_ONCE));
                for (SearchHit hit : loader.of(used)) {
                    hits.add(hit);
                    titleChars += hit.title().value().length();
                }
                last = used.getLast();
            }
            if (found.size() <= wanted) {
                return null;
            }
        }
        return last;
    }

    /**
     * The text to embed, with typos replaced: the model would read "hotle" as something hot. The multilingual model gets
     * it as typed, because a word of another language is often one letter away from an unrelated one.
     */
    private String corrected(Embedder embedder) {
        Map<String, String> suggestions = new HashMap<>();
        words.corrections().forEach(typo -> suggestions.put(typo.word(), typo.suggestion()));
        List<String> typed = Tokens.sequence(parsed.meaning());
        return (suggestions.isEmpty() || embedder.isPublished()) && !typed.isEmpty()
                ? parsed.meaning()
                : typed.stream()
                        .map(word -> suggestions.getOrDefault(word, word))
                        .collect(Collectors.joining(" "));
    }

    private boolean showsPlaces() {
        return request.allowed().contains(KindGroup.PLACES);
    }

    /** A query for similar words. It ends with a space, so that its last word is no prefix. */
    private static String firstWords(ResultId.Found found) {
        String text = Documents.embeddingText(found.record());
        return Tokens.of(text.isEmpty() ? found.record().texts().title() : text).stream()
                .limit(LIKE_WORDS)
                .map(token -> token.text() + " ")
                .collect(Collectors.joining());
    }
}
