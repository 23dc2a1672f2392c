package datapunk.lake.search.query;

import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchHit.Match;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.search.SearchRequest.Sort;
import datapunk.lake.bus.search.SearchResults.Correction;
import datapunk.lake.bus.search.SearchResults.ParsedFilter;
import datapunk.lake.bus.search.SearchStatus.State;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.syntax.ParsedQuery;
import datapunk.lake.search.text.Highlighter;
import datapunk.lake.search.text.Language;
import datapunk.lake.search.vector.AccountVectors;
import datapunk.lake.search.vector.Embedder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;

/** The emails, documents, notes and chats that pass the filters of a search and are not spam, for quoting from. */
public final class TextCandidates {
    private static final long KINDS = Stream.of("message", "document", "note", "chat")
            .mapToLong(Kinds::of)
            .reduce(0, (a, b) -> a | b);
    private static final List<String> DISCARDED = List.of("spam", "junk", "trash", "papierkorb");

    private final SearchRequest request;
    private final ParsedQuery parsed;
    private final WordQuery words;
    private final Matcher matcher;
    private final Map<ParsedFilter, RecordFilter> preferences = new HashMap<>();

    TextCandidates(SearchRequest request, ParsedQuery parsed, WordQuery words, Matcher all, Places places) {
        this.request = request;
        this.parsed = parsed;
        this.words = words;
        matcher = new Matcher(all.snapshot(), all.filter().andKinds(KINDS));
        for (ParsedFilter preference : parsed.preferences()) {
            preferences.put(preference, matcher.filter().and(request, parsed.require(List.of(preference)), places));
        }
    }

    /** The question. */
    public ParsedQuery getQuery() {
        return parsed;
    }

    /** Whether some of these texts are not indexed yet. */
    public boolean isIndexing() {
        return matcher.findIncompleteKinds(KINDS) != 0;
    }

    /** The typos of the question. */
    public List<Correction> listCorrections() {
        return words.corrections();
    }

    /** The index. Only documents that this class has returned may be loaded from it. */
    public IndexSnapshot getSnapshot() {
        return matcher.snapshot();
    }

    /** How common words are among the caller's records. */
    public ReadableStatistics getStatistics() {
        return matcher.filter().statistics();
    }

    /** Finds the best matches of a query, and then at most as many more for each of the question's preferences. */
    public List<Integer> findByWords(Query query, int limit, int preferredLimit) throws IOException {
        Query allowed = constrain().add(query, Occur.MUST).build();
        List<Candidate> found = new ArrayList<>(findBest(matcher, allowed, limit));
        if (found.size() == limit) {
            for (ParsedFilter preference : parsed.preferences()) {
                RecordFilter filter = preferences.getOrDefault(preference, matcher.filter());
                found.addAll(findBest(new Matcher(matcher.snapshot(), filter), allowed, preferredLimit));
            }
        }
        return found.stream().map(Candidate::doc).distinct().toList();
    }

    /** Whether search by meaning is ready for a question in this language. */
    public boolean knowsMeaning(AccountVectors vectors, Embedder embedder, Language language) throws IOException {
        var meaning = new Meaning(vectors, embedder, matcher);
        return !request.mode().orElse(SearchRequest.Mode.HYBRID).equals(SearchRequest.Mode.WORDS)
                && meaning.state() == State.ON
                && !embedder.isLoading()
                && meaning.knows(language, List.of());
    }

    /** Whether a record was made at the place or in the period of one of the question's preferences. */
    public boolean fulfils(int doc, ParsedFilter preference) throws IOException {
        RecordFilter filter = preferences.get(preference);
        return filter != null && filter.matches(matcher.snapshot().columns(doc));
    }

    /** Describes a record as a result. */
    public SearchHit describe(int doc, FeedItem item) {
        var plain = new Highlighter(Set.of(), Set.of(), List.of());
        boolean showsPlaces = request.allowed().contains(KindGroup.PLACES);
        return new Hits(matcher.snapshot(), matcher.filter().period(), plain, showsPlaces, request.zone())
                .of(doc, item, Match.WORDS);
    }

    private static List<Candidate> findBest(Matcher matcher, Query query, int limit) throws IOException {
        return matcher.top(query, Sort.RELEVANCE, limit, null, Match.WORDS, _ -> true);
    }

    private BooleanQuery.Builder constrain() {
        var query = new BooleanQuery.Builder().add(words.constraints(), Occur.FILTER);
        DISCARDED.forEach(label -> query.add(new TermQuery(new Term(Documents.LABELS, label)), Occur.MUST_NOT));
        return query;
    }
}
