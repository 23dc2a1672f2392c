package datapunk.lake.cache;

import datapunk.lake.bus.store.Question;
import datapunk.lake.cache.memory.MemoryTier;
import datapunk.lake.cache.pages.Prediction;
import datapunk.lake.cache.pages.Visit;
import datapunk.lake.model.Owner;
import datapunk.lake.warming.QuestionKey;
import datapunk.lake.warming.Suggestion;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Groups each user's queries into clicks, and turns the predictions for the next one into suggestions. It also keeps
 * the queries behind the warmer's keys of kind {@code PAGE}, which are only hashes. For one event loop.
 */
final class PageFollower {
    private static final int MAX_USERS = 100;
    private static final int MAX_QUESTIONS = 10_000;
    /** Bounds the memory of the queries that are kept. */
    private static final int MAX_KEY_LENGTH = 512;

    private final MemoryTier memory;
    private final LinkedHashMap<Owner, Visit> visits = new LinkedHashMap<>(16, .75f, true);
    private final LinkedHashMap<QuestionKey, Question> questions = new LinkedHashMap<>(16, .75f, true);
    private final Set<Owner> clicking = new HashSet<>();

    PageFollower(MemoryTier memory) {
        this.memory = memory;
    }

    /** The warmer's key for a query. */
    static QuestionKey key(Question question) {
        QuestionKey key = QuestionKeys.of(question);
        return key.kind() == QuestionKey.Kind.OTHER && isPrefetchable(question)
                ? new QuestionKey(key.user(), QuestionKey.Kind.PAGE, 0, key.x(), key.y(), 0)
                : key;
    }

    /** Searches of an area and lists of points are rarely repeated, and can be large. */
    private static boolean isPrefetchable(Question question) {
        return switch (question) {
            case Question.Points _, Question.Nearest _, Question.Shapes _, Question.Days _, Question.Series _ -> false;
            case Question.Life life -> life.after().isEmpty();
            default -> true;
        };
    }

    /** The query behind a key, if it can be prefetched and is still known. */
    Optional<Question> question(QuestionKey key) {
        return key.kind() == QuestionKey.Kind.PAGE
                ? Optional.ofNullable(questions.get(key))
                : QuestionKeys.question(key);
    }

    /** Adds a user's query to the current click, and returns its key. */
    QuestionKey add(Question question) {
        QuestionKey key = remember(question);
        if (question(key).isPresent()) {
            visits.computeIfAbsent(question.owner(), owner -> new Visit(owner, memory::peek))
                    .add(question);
            clicking.add(question.owner());
            if (visits.size() > MAX_USERS) {
                clicking.remove(visits.pollFirstEntry().getKey());
            }
        }
        return key;
    }

    private QuestionKey remember(Question question) {
        QuestionKey key = key(question);
        if (key.kind() == QuestionKey.Kind.PAGE
                && questions.get(key) == null
                && question.key().length() <= MAX_KEY_LENGTH) {
            questions.put(key, question);
            if (questions.size() > MAX_QUESTIONS) {
                questions.pollFirstEntry();
            }
        }
        return key;
    }

    /** Ends the current click of every user. */
    List<Suggestion> endSteps(long now) {
        List<Visit> ended =
                clicking.stream().map(visits::get).filter(Objects::nonNull).toList();
        clicking.clear();
        return toSuggestions(
                ended.stream().flatMap(visit -> visit.endStep(now).stream()).toList());
    }

    /** What can be suggested after new data of an account. */
    List<Suggestion> afterChange(Owner owner, long now) {
        Visit visit = visits.get(owner);
        return visit == null ? List.of() : toSuggestions(visit.afterChange(now));
    }

    /** What can be suggested now that a result has been prefetched. */
    List<Suggestion> afterPrefetch(Question question) {
        Visit visit = visits.get(question.owner());
        return visit == null ? List.of() : toSuggestions(visit.afterPrefetch(question));
    }

    private List<Suggestion> toSuggestions(List<Prediction> predictions) {
        Set<Question> seen = new HashSet<>();
        return predictions.stream()
                .filter(p -> seen.add(p.question())
                        && memory.config(p.question()).warming()
                        && !memory.contains(p.question()))
                .map(p -> p.toSuggestion(remember(p.question())))
                .toList();
    }

    /** Removes everything about an account. */
    void purge(Owner owner) {
        visits.remove(owner);
        clicking.remove(owner);
        questions.values().removeIf(question -> question.owner().equals(owner));
    }
}
