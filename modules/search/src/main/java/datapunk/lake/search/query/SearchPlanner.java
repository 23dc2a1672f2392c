package datapunk.lake.search.query;

import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.search.SearchRequest.Mode;
import datapunk.lake.bus.search.SearchStatus.State;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.syntax.ParsedQuery;
import datapunk.lake.search.text.Tokens;
import datapunk.lake.search.vector.AccountVectors;
import datapunk.lake.search.vector.Coverage.Neighbour;
import datapunk.lake.search.vector.Embedder;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.lucene.search.MatchNoDocsQuery;
import org.apache.lucene.search.Query;

/**
 * Decides which of words, meaning and the content of photos one search uses, and merges their best matches.
 *
 * @param original the record whose like is wanted
 */
record SearchPlanner(
        SearchRequest request,
        ParsedQuery parsed,
        WordQuery words,
        Matcher matcher,
        Optional<ResultId.Found> original,
        ContentMatches content) {
    /** How the results are found. */
    record Plan(Mode mode, Query query, Fusion fusion, Optional<String> notice) {}

    Plan plan(AccountVectors vectors, Embedder embedder) throws IOException {
        Mode mode = request.mode().orElse(original.isPresent() ? Mode.MEANING : Mode.HYBRID);
        if (content.isWhole() || (original.isPresent() && !words.hasText())) {
            boolean usesWords = mode == Mode.HYBRID && original.isEmpty();
            return new Plan(
                    mode, usesWords ? matchPhotosByWords() : MatchNoDocsQuery.INSTANCE, Fusion.NONE, Optional.empty());
        }
        boolean isAutomatic = request.mode().isEmpty();
        String text = original.map(found -> Documents.embeddingText(found.record()))
                .orElseGet(() -> isAutomatic ? correctTypos(embedder) : parsed.meaning());
        // Places are not embedded, so the records that mention a category would outrank its places.
        boolean isCategory = isAutomatic && original.isEmpty() && matcher.exists(WordQuery.matchCategory(parsed));
        if (mode == Mode.WORDS || text.isBlank() || isCategory) {
            return new Plan(
                    content.photos().isEmpty() ? Mode.WORDS : mode, words.matches(), Fusion.NONE, Optional.empty());
        }
        var meaning = new Meaning(vectors, embedder, matcher);
        List<Candidate> best = mode == Mode.HYBRID ? Fusion.bestByWords(matcher, words.matches()) : List.of();
        if (isAutomatic && meaning.state() == State.ON) {
            if (original.isEmpty() && !meaning.knows(words.language(), best)) {
                return planWithoutMeaning(best, embedder, Optional.empty());
            }
            if (embedder.isLoading()) {
                return planWithoutMeaning(best, embedder, Optional.of(Meaning.LOADING_NOTICE));
            }
        }
        Optional<Meaning.Nearest> nearest = meaning.nearest(text, original.isEmpty(), words.constraints());
        if (nearest.isEmpty()) {
            boolean isWorthSaying = !isAutomatic || meaning.state() == State.UNAVAILABLE;
            return planWithoutMeaning(
                    best, embedder, Optional.of(meaning.notice()).filter(_ -> isWorthSaying));
        }
        Query query = mode == Mode.HYBRID ? words.matches() : MatchNoDocsQuery.INSTANCE;
        int limit = mode == Mode.HYBRID ? Fusion.DEPTH : Integer.MAX_VALUE;
        if (isAutomatic
                && !(nearest.get().neighbours().isEmpty() && content.photos().isEmpty())) {
            return new Plan(
                    mode, query, addScores(nearest.get(), best, embedder, text, limit), meaning.findPartialNotice());
        }
        List<Neighbour> similar =
                nearest.get().neighbours().stream().limit(limit).toList();
        Fusion fusion = Fusion.mergeByRank(
                best, similar, content.photos(), nearest.get().isWaiting());
        return new Plan(mode, query, fusion, meaning.findPartialNotice());
    }

    /**
     * One word of "dog on a beach" would put a whole album named Beach ahead of the dog, and into its count. A photo
     * therefore needs each word, unless nothing at all would be found.
     */
    private Query matchPhotosByWords() throws IOException {
        Query each = words.matchEachWord();
        return content.photos().isEmpty() && !matcher.exists(each) ? words.matches() : each;
    }

    /** The photo model has languages and failures of its own, so its matches count here too. */
    private Plan planWithoutMeaning(List<Candidate> best, Embedder embedder, Optional<String> notice)
            throws IOException {
        return content.photos().isEmpty()
                ? new Plan(Mode.WORDS, words.matches(), Fusion.NONE, notice)
                : new Plan(
                        Mode.HYBRID, words.matches(), addScores(Meaning.Nearest.NONE, best, embedder, "", 0), notice);
    }

    private Fusion addScores(Meaning.Nearest nearest, List<Candidate> best, Embedder embedder, String text, int limit)
            throws IOException {
        var fusion = new ScoreFusion(nearest, embedder);
        fusion.addWords(best, words, matcher);
        return fusion.finish(text, limit, content);
    }

    /**
     * The text to embed, with typos replaced: the model would read "hotle" as something hot. The multilingual model gets
     * it as typed, because a word of another language is often one letter away from an unrelated one.
     */
    private String correctTypos(Embedder embedder) {
        Map<String, String> suggestions = new HashMap<>();
        words.corrections().forEach(typo -> suggestions.put(typo.word(), typo.suggestion()));
        List<String> typed = Tokens.sequence(parsed.meaning());
        return (suggestions.isEmpty() || embedder.isPublished()) && !typed.isEmpty()
                ? parsed.meaning()
                : typed.stream()
                        .map(word -> suggestions.getOrDefault(word, word))
                        .collect(Collectors.joining(" "));
    }
}
