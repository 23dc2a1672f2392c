package datapunk.lake.search.quote;

import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.media.DocumentId;
import datapunk.lake.bus.search.QuotesApi.Quote;
import datapunk.lake.bus.search.QuotesApi.Quotes;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.search.SearchResults.ParsedFilter;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.search.query.TextCandidates;
import datapunk.lake.search.syntax.QuestionForm;
import datapunk.lake.search.text.Tokens;
import datapunk.lake.search.vector.AccountVectors;
import datapunk.lake.search.vector.Embedder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the quotes for one question. The index names the records that have most of its terms, {@link PassageScorer}
 * ranks their passages by words, and the model then compares the best few with the question. A passage is quoted only
 * if words and meaning together are enough evidence: "my passport number" shares a word with "your membership number
 * is 4071", but not its topic. The numbers of records, characters and embeddings are limited, and the time is not, so
 * that a busy machine gives the same quotes.
 */
public final class QuoteFinder {
    private static final int QUOTES = 3;
    private static final int RECORDS = 20;
    private static final int PREFERRED_RECORDS = 5;
    private static final int EMBEDDED_PASSAGES = 6;
    private static final int MAX_CHARS = 400_000;
    private static final int MIN_CHARS_OF_RECORD = 5_000;
    private static final int MAX_CHARS_OF_RECORD = 150_000;
    private static final int MAX_HEADING_CHARS = 200;

    private static final float SIMILARITY_WEIGHT = 0.6f;
    private static final float MIN_COVERAGE = 0.52f;
    private static final float MIN_COVERAGE_AND_SIMILARITY = 0.85f;
    private static final float MIN_SHARE_OF_BEST = 0.6f;

    /** With less, hardly any similarity would be enough, so the passage is not embedded. */
    private static final float MIN_COVERAGE_WITH_MEANING = 0.25f;

    /** A shorter sentence, such as "Total: EUR 20", may mean something else in another record. */
    private static final int DISTINCTIVE_CHARS = 40;

    /** Of equal passages, the newest is the most likely to be still true. */
    private static final Comparator<ScoredPassage> BEST_FIRST = Comparator.comparingDouble(ScoredPassage::score)
            .thenComparingLong(passage -> passage.source().item().key().start())
            .thenComparingLong(passage -> passage.source().item().version())
            .reversed();

    private final TextCandidates candidates;
    private final QuestionTerms terms;
    private final RequestScope scope;
    private int charsLeft = MAX_CHARS;
    private int charsLeftOfRecord;

    /** Prepares the search among these records. It stops early if the scope closes. */
    public QuoteFinder(TextCandidates candidates, RequestScope scope) throws IOException {
        this.candidates = candidates;
        this.scope = scope;
        terms = new QuestionTerms(candidates.getQuery(), candidates.listCorrections(), candidates.getStatistics());
    }

    /** Whether a request is for the first page of a question, or of keywords that name a fact. */
    public static boolean accepts(SearchRequest request) {
        return request.parse()
                && request.page().after().isEmpty()
                && (QuestionForm.isQuestion(request.text()) || QuestionForm.namesFact(request.text()));
    }

    /** Finds the quotes. */
    public Quotes find(AccountVectors vectors, Embedder embedder) throws IOException {
        List<ScoredPassage> passages =
                scoreRecords(candidates.findByWords(terms.toQuery(), RECORDS, PREFERRED_RECORDS));
        Optional<float[]> question =
                !passages.isEmpty() && candidates.knowsMeaning(vectors, embedder, terms.getLanguage())
                        ? embedder.document(terms.getText())
                        : Optional.empty();
        List<ScoredPassage> best = question.isPresent()
                ? rankByMeaning(
                        select(passages, MIN_COVERAGE_WITH_MEANING, EMBEDDED_PASSAGES), question.get(), embedder)
                : select(passages, MIN_COVERAGE, QUOTES);
        List<Quote> quotes = best.stream()
                .limit(QUOTES)
                .filter(passage -> isCloseTo(passage, best.getFirst()))
                .map(this::toQuote)
                .toList();
        return new Quotes(quotes, candidates.isIndexing());
    }

    private List<ScoredPassage> scoreRecords(List<Integer> docs) throws IOException {
        Map<Integer, FeedItem> items = new HashMap<>();
        candidates.getSnapshot().load(docs, true, items::put);
        List<ScoredPassage> passages = new ArrayList<>();
        for (int doc : docs) {
            scope.requireOpen();
            FeedItem item = items.get(doc);
            if (item != null) {
                passages.addAll(scoreRecord(doc, item));
            }
        }
        passages.sort(BEST_FIRST);
        return passages;
    }

    private List<ScoredPassage> scoreRecord(int doc, FeedItem item) throws IOException {
        float[] heading = terms.rateText(describeHeading(item));
        for (int i = 0; i < heading.length; i++) {
            Optional<ParsedFilter> preference = terms.list().get(i).getPreference();
            if (preference.isPresent() && candidates.fulfils(doc, preference.get())) {
                heading[i] = 1;
            }
        }
        charsLeftOfRecord = Math.clamp(charsLeft, MIN_CHARS_OF_RECORD, MAX_CHARS_OF_RECORD);
        var body = new ScoredPassage.Source(doc, item, Optional.empty(), 0);
        List<ScoredPassage> passages =
                new ArrayList<>(scoreText(body, item.texts().body(), heading));
        for (FeedItem.FileText file : item.files()) {
            float[] named = terms.rateText(file.name());
            QuestionTerms.raise(named, heading, 1);
            int number = 0;
            for (String page : file.splitPages()) {
                var source = new ScoredPassage.Source(doc, item, Optional.of(file), ++number);
                passages.addAll(scoreText(source, page, named));
            }
        }
        return passages;
    }

    /** Reads as much of a text as its record may still take. */
    private List<ScoredPassage> scoreText(ScoredPassage.Source source, String text, float[] heading) {
        int left = charsLeftOfRecord;
        int length = text.length() <= left ? text.length() : Math.max(0, text.lastIndexOf(' ', left));
        charsLeft -= length;
        charsLeftOfRecord -= Math.min(left, text.length());
        return new PassageScorer(terms, source, text.substring(0, length), heading).findBest();
    }

    /** The title and the first two people, who are the sender and the recipient of a message. */
    private static String describeHeading(FeedItem item) {
        String heading = item.texts().title() + " "
                + String.join(" ", item.texts().people().stream().limit(2).toList());
        return heading.substring(0, Math.min(heading.length(), MAX_HEADING_CHARS));
    }

    private List<ScoredPassage> rankByMeaning(List<ScoredPassage> passages, float[] question, Embedder embedder) {
        float floor = embedder.similarityFloor();
        List<ScoredPassage> ranked = new ArrayList<>();
        for (ScoredPassage passage : passages) {
            scope.requireOpen();
            String heading = describeHeading(passage.source().item()).replaceAll("<[^<>]*+>", "");
            float cosine = embedder.document(heading + "\n" + passage.text())
                    .map(vector -> multiply(vector, question))
                    .orElse(floor);
            float similarity = Math.max(0, (cosine - floor) / (1 - floor));
            if (passage.coverage() + similarity >= MIN_COVERAGE_AND_SIMILARITY) {
                ranked.add(passage.addScore(SIMILARITY_WEIGHT * similarity));
            }
        }
        ranked.sort(BEST_FIRST);
        return ranked;
    }

    private static float multiply(float[] a, float[] b) {
        float sum = 0;
        for (int i = 0; i < a.length; i++) {
            sum += a[i] * b[i];
        }
        return sum;
    }

    /** Selects the first passages that have enough of the question and are nearly as good as the best, once each. */
    private static List<ScoredPassage> select(List<ScoredPassage> passages, float minCoverage, int limit) {
        List<ScoredPassage> kept = new ArrayList<>();
        List<String> said = new ArrayList<>();
        for (ScoredPassage passage :
                passages.stream().filter(one -> one.coverage() >= minCoverage).toList()) {
            if (kept.size() == limit || (!kept.isEmpty() && !isCloseTo(passage, kept.getFirst()))) {
                break;
            }
            String text = " " + Tokens.normalise(passage.text()) + " ";
            String key = passage.core().length() < DISTINCTIVE_CHARS ? text : Tokens.normalise(passage.core());
            if (said.stream().noneMatch(earlier -> earlier.contains(key))) {
                kept.add(passage);
                said.add(text);
            }
        }
        return kept;
    }

    private static boolean isCloseTo(ScoredPassage passage, ScoredPassage best) {
        return passage.score() >= MIN_SHARE_OF_BEST * best.score();
    }

    private Quote toQuote(ScoredPassage passage) {
        ScoredPassage.Source source = passage.source();
        SearchHit hit = candidates.describe(source.doc(), source.item());
        Optional<SearchHit.Document> document = source.file()
                .map(file -> new SearchHit.Document(
                        new DocumentId(ItemId.parse(hit.id()).orElseThrow(), file.number()),
                        file.number() == 0 ? hit.title().value() : file.name(),
                        Optional.of(source.page()).filter(_ -> file.hasPages())));
        List<SearchHit.Range> matches = Tokens.of(passage.text()).stream()
                .filter(token -> terms.rateWord(token.text()).length > 0)
                .map(token -> new SearchHit.Range(token.start(), token.end()))
                .toList();
        return new Quote(
                hit.id(),
                hit.date(),
                passage.text(),
                matches,
                hit.kind(),
                hit.source(),
                hit.title().value(),
                hit.person(),
                document);
    }
}
