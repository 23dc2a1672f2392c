package datapunk.lake.search.query;

import datapunk.lake.bus.search.SearchStatus.State;
import datapunk.lake.embedding.EnglishWords;
import datapunk.lake.search.text.Language;
import datapunk.lake.search.text.Tokens;
import datapunk.lake.search.vector.AccountVectors;
import datapunk.lake.search.vector.Coverage;
import datapunk.lake.search.vector.Coverage.Neighbour;
import datapunk.lake.search.vector.Embedder;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.FixedBitSet;

/** The part of one search that goes by meaning. */
final class Meaning {
    static final String LOADING_NOTICE =
            "The search model is still loading, so only words were searched. Try again in a few seconds.";

    private static final String PARTIAL_NOTICE =
            "Search by meaning is still loading, so some similar results may be missing. Try again in a few seconds.";

    private static final Duration LOAD_LIMIT = Duration.ofSeconds(2);

    /** The number of texts that a search by meaning alone returns. */
    private static final int TEXTS = 200;

    /** How many matches by words decide the language of a query that has no stop words. */
    private static final int VOTERS = 20;

    // On a scale from the model's floor to 1.
    private static final float MIN_SIMILARITY = 0.2f;
    private static final float MIN_SIMILARITY_OF_UNKNOWN_WORDS = 0.4f;
    private static final float MIN_SHARE = 0.7f;

    private final AccountVectors vectors;
    private final Embedder embedder;
    private final Matcher matcher;
    private final boolean isSwitchedOn;
    private final boolean isLoaded;

    /** The nearest documents in order, and which documents are not embedded yet. */
    record Nearest(List<Neighbour> neighbours, IntPredicate isWaiting) {
        /** No text was searched by meaning. */
        static final Nearest NONE = new Nearest(List.of(), _ -> false);

        /** Without those that are far away, or much farther than the nearest. Nonsense is a little like any short text. */
        List<Neighbour> close(String query, float floor) {
            boolean hasWord = Tokens.sequence(query).stream().anyMatch(EnglishWords::contains);
            float least = floor
                    + Math.max(
                            (1 - floor) * (hasWord ? MIN_SIMILARITY : MIN_SIMILARITY_OF_UNKNOWN_WORDS),
                            neighbours.isEmpty()
                                    ? 0
                                    : MIN_SHARE * (neighbours.getFirst().similarity() - floor));
            return neighbours.stream().filter(one -> one.similarity() >= least).toList();
        }
    }

    Meaning(AccountVectors vectors, Embedder embedder, Matcher matcher) {
        this.vectors = vectors;
        this.embedder = embedder;
        this.matcher = matcher;
        Optional<AccountVectors.Loaded> loaded =
                embedder.dimensions() == 0 ? Optional.empty() : Optional.of(vectors.refresh(LOAD_LIMIT));
        isSwitchedOn = loaded.map(AccountVectors.Loaded::isEnabled).orElse(true);
        isLoaded = loaded.map(AccountVectors.Loaded::isComplete).orElse(true);
    }

    /** Says so if the time was up before all embeddings were loaded. */
    Optional<String> findPartialNotice() {
        return isLoaded ? Optional.empty() : Optional.of(PARTIAL_NOTICE);
    }

    /** Whether the model knows the language of a query, or else of its best matches. In doubt it does. */
    boolean knows(Language ofQuery, List<Candidate> best) throws IOException {
        Map<Language, Integer> votes = new EnumMap<>(Language.class);
        for (Candidate match : best.subList(0, Math.min(VOTERS, best.size()))) {
            votes.merge(matcher.snapshot().columns(match.doc()).language(), 1, Integer::sum);
        }
        votes.remove(Language.UNKNOWN);
        Language language = ofQuery != Language.UNKNOWN
                ? ofQuery
                : votes.entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .orElse(Language.UNKNOWN);
        return language == Language.UNKNOWN
                || embedder.isPublished()
                || embedder.languages().contains(language.code());
    }

    /** The documents nearest to a query, or to a stored text; empty if search by meaning does not work. */
    Optional<Nearest> nearest(String text, boolean isQuery, Query constraints) throws IOException {
        if (!isSwitchedOn || embedder.dimensions() == 0) {
            return Optional.empty();
        }
        Coverage coverage = vectors.coverage(matcher.snapshot().reader());
        if (coverage.isEmpty()) {
            return Optional.of(new Nearest(List.of(), coverage::isWaiting)).filter(_ -> state() == State.ON);
        }
        Optional<float[]> vector = isQuery ? embedder.query(text) : embedder.document(text);
        if (vector.isEmpty()) {
            return Optional.empty();
        }
        FixedBitSet allowed = matcher.bits(constraints);
        return Optional.of(new Nearest(coverage.nearest(vector.get(), allowed, TEXTS), coverage::isWaiting));
    }

    /** Why words were searched instead. The details may name paths on the server, so only the status has them. */
    String notice() {
        return switch (state()) {
            case OFF -> "Search by meaning is turned off, so only words were searched.";
            case DISABLED -> "Search by meaning is disabled by lake.search.meaning, so only words were searched.";
            case UNAVAILABLE, ON ->
                "Search by meaning is unavailable on this server, so only words were searched." + embedder.findAdvice();
        };
    }

    State state() {
        return embedder.state(isSwitchedOn);
    }
}
