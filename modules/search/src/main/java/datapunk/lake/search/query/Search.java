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
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.index.WholeTitles;
import datapunk.lake.search.people.PersonFilter;
import datapunk.lake.search.people.RosterCache;
import datapunk.lake.search.photo.AccountPhotos;
import datapunk.lake.search.query.SearchPlanner.Plan;
import datapunk.lake.search.syntax.FilterParser;
import datapunk.lake.search.syntax.ParsedQuery;
import datapunk.lake.search.syntax.PhotoSubject;
import datapunk.lake.search.text.Highlighter;
import datapunk.lake.search.text.Tokens;
import datapunk.lake.search.vector.AccountVectors;
import datapunk.lake.search.vector.Embedder;
import java.io.IOException;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.FixedBitSet;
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
    private final Optional<ResultId.Found> original;

    // What photos show can change how the text is read; see matchContent.
    private ParsedQuery parsed;
    private WordQuery words;

    /** Prepares a search that has passed {@link Requests#check}. */
    public Search(SearchRequest request, IndexSnapshot snapshot, RosterCache rosters) throws IOException {
        this.request = request;
        visible = new Matcher(
                snapshot, RecordFilter.visible(request.allowed(), request.showsSecrets(), snapshot, request.zone()));
        places = new Places(visible);
        persons = new PersonFilter(new CallerRecords(visible), rosters);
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
        words = buildWords(parsed, true);
        int excluded = original.map(ResultId.Found::doc).orElse(-1);
        matcher = new Matcher(snapshot, visible.filter().and(request, parsed, places), excluded);
    }

    private WordQuery buildWords(ParsedQuery query, boolean correctsTypos) throws IOException {
        List<Query> people = new ArrayList<>();
        if (!request.filters().person().isBlank()) {
            boolean onlyPhotos = request.filters().kinds().equals(List.of(ObservationKind.MEDIA.code()));
            people.add(persons.matchIdOrName(request.filters().person(), onlyPhotos));
        }
        for (String name : query.values(ParsedQuery.PERSON)) {
            people.add(persons.matchName(name));
        }
        return new WordQuery(query, people, visible, showsPlaces(), correctsTypos);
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
        var visible = new Matcher(
                snapshot, RecordFilter.visible(request.allowed(), request.showsSecrets(), snapshot, ZoneOffset.UTC));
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
                hit.payment(),
                hit.order(),
                hit.isCancelled(),
                snapshot.lag().texts().has(found.record().kind()));
    }

    /** The times that a place filter matches. */
    public static SearchApi.Visits findVisits(SearchApi.ReadVisits request, IndexSnapshot snapshot) {
        Requests.check(request);
        var visible = new Matcher(snapshot, RecordFilter.visible(request.allowed(), false, snapshot, ZoneOffset.UTC));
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
    public SearchResults run(AccountVectors vectors, Embedder embedder, AccountPhotos photos, RequestScope scope)
            throws IOException {
        ContentMatches content = matchContent(photos);
        Plan plan = new SearchPlanner(request, parsed, words, matcher, original, content).plan(vectors, embedder);
        Sort sort = request.page().sort();
        Match wordMatch = words.hasText() ? Match.WORDS : Match.FILTER;
        List<Candidate> titled = plan.mode() == Mode.MEANING ? List.of() : findTitled();
        Fusion fusion = applyPreferences(plan).putFirst(titled);
        var ranking =
                new Ranking(matcher, new Ranking.Sources(plan.query(), wordMatch, fusion, content.photos()), sort);
        List<SearchHit> hits = new ArrayList<>();
        Candidate last = fill(hits, ranking, findPartial(titled), scope);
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
                content.notice(),
                findIncompleteKinds() != 0);
    }

    /** Filters need no text, except that the date of a document can come from its file. */
    private long findIncompleteKinds() {
        boolean usesTexts = !parsed.parts().isEmpty() || original.isPresent();
        return matcher.findIncompleteKinds(usesTexts ? Kinds.ALL : Kinds.of(ObservationKind.DOCUMENT.code()));
    }

    /**
     * The documents of all results. Each set contains the one before it.
     *
     * @param exact those that have every word as it was typed, or another form of it
     * @param byWords also those with only some of the words, with a longer word or with a corrected spelling
     * @param all also those that are similar in meaning, or show what was asked for
     * @param incompleteKinds a mask of the {@link Kinds} that may have other results once everything is indexed
     */
    public record Matches(FixedBitSet exact, FixedBitSet byWords, FixedBitSet all, long incompleteKinds) {}

    /** Finds all results, without ranking them. */
    public Matches listMatches(AccountVectors vectors, Embedder embedder, AccountPhotos photos) throws IOException {
        ContentMatches content = matchContent(photos);
        Plan plan = new SearchPlanner(request, parsed, words, matcher, original, content).plan(vectors, embedder);
        FixedBitSet byWords = matcher.bits(plan.query());
        FixedBitSet exact = matcher.bits(matchEachWholeWord());
        exact.and(byWords);
        if (plan.mode() != Mode.MEANING) {
            findTitled().forEach(titled -> exact.set(titled.doc()));
            byWords.or(exact);
        }
        FixedBitSet all = byWords.clone();
        plan.fusion().scores().keySet().forEach(all::set);
        content.photos().forEach(photo -> all.set(photo.doc()));
        return new Matches(exact, byWords, all, findIncompleteKinds());
    }

    /** Tells which results are not {@linkplain Matches#exact exact}. */
    private IntPredicate findPartial(List<Candidate> titled) throws IOException {
        if (!words.hasText()) {
            return _ -> false;
        }
        FixedBitSet exact = matcher.bits(matchEachWholeWord());
        titled.forEach(one -> exact.set(one.doc()));
        return doc -> !exact.get(doc);
    }

    /** After a space, the last word is no prefix. */
    private Query matchEachWholeWord() throws IOException {
        var finished = new ParsedQuery(
                parsed.query() + " ",
                parsed.parts(),
                parsed.filters(),
                parsed.unknownOperators(),
                parsed.preferences());
        return buildWords(finished, false).matchEachWord();
    }

    /** Lists the documents that a search for photos finds, without ranking them. Empty unless all photos were searched by content. */
    public Optional<FixedBitSet> listPhotoMatches(AccountPhotos photos) throws IOException {
        ContentMatches content = matchContent(photos);
        FixedBitSet matches = matcher.bits(words.matchEachWord());
        content.photos().forEach(photo -> matches.set(photo.doc()));
        return Optional.of(matches).filter(_ -> content.notice().isEmpty());
    }

    /**
     * Finds photos by what they show. In a search for photos, the names in the text then become filters. A word that
     * some photo shows is no typo, even if no record has it.
     */
    private ContentMatches matchContent(AccountPhotos photos) throws IOException {
        var finder = new ContentFinder(photos, matcher);
        boolean hasSubject = original.isPresent() || words.hasText();
        if (request.mode().equals(Optional.of(Mode.WORDS)) || !hasSubject || !finder.allowsPhotos()) {
            return ContentMatches.NONE;
        }
        if (original.isPresent()) {
            return original.get().record().kind() == ObservationKind.MEDIA
                    ? finder.findSimilar(original.get().doc(), words.constraints())
                    : ContentMatches.NONE;
        }
        if (!finder.canSearch()) {
            return finder.explain(ContentMatches.NONE);
        }
        var names = new TaggedNames(visible);
        PhotoSubject subject = PhotoSubject.read(parsed, name -> request.parse() && names.contains(name));
        if (subject.text().isEmpty()) {
            return ContentMatches.NONE;
        }
        WordQuery withPeople = subject.query().equals(parsed) ? words : buildWords(subject.query(), true);
        ContentMatches content = finder.findShowing(
                subject, withPeople.constraints(), request.mode().equals(Optional.of(Mode.MEANING)));
        if (content.isWhole()) {
            parsed = subject.query();
            words = withPeople;
        }
        if (!content.photos().isEmpty() && !words.corrections().isEmpty()) {
            words = buildWords(parsed, false);
        }
        return finder.explain(content);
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
                .add(buildWords(literal, true).constraints(), Occur.FILTER)
                .build();
        return new Matcher(visible.snapshot(), visible.filter().and(request, literal, places))
                .top(allowed, Sort.NEWEST, Fusion.DEPTH, null, Match.WORDS, _ -> true);
    }

    /** Adds a page of results. Returns the last candidate that was used, or null if there are no more. */
    private @Nullable Candidate fill(List<SearchHit> hits, Ranking ranking, IntPredicate isPartial, RequestScope scope)
            throws IOException {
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
                for (SearchHit hit : loader.of(used, isPartial)) {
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
