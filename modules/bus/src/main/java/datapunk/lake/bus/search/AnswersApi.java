package datapunk.lake.bus.search;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.bus.search.SearchResults.Correction;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** The calls of {@code search} that answer questions, only from the data that the caller may read. */
public final class AnswersApi {
    /** The most rows on one page. */
    public static final int MAX_ROWS = 1_000;

    /** How long a caller waits who wants the answer more than the results. Clients of MCP give up after a minute. */
    public static final Duration LONG_WAIT = Duration.ofSeconds(50);

    /** It leaves time to say that an answer is late. */
    static final Duration DEADLINE = LONG_WAIT.plusSeconds(5);

    /** Answers a structured question; faults {@code question-invalid}, {@code name-unknown} and {@code api-key-forbidden}. */
    public static final Call<Compute, Outcome> COMPUTE = new Call<>("search.answer.compute", DEADLINE);

    /** Answers the text of a search. The reply is empty if it is no question. Use it through {@link QuestionReply}. */
    public static final Call<Interpret, SearchAnswer> INTERPRET = new Call<>("search.answer.interpret", DEADLINE);

    /** Returns a few questions that the caller's data can answer. */
    public static final Call<Suggest, SuggestedQuestions> SUGGEST = new Call<>("search.questions.suggest", DEADLINE);

    /** Returns what can be asked about each subject. */
    public static final Call<ListSubjects, Subjects> SUBJECTS = new Call<>("search.subjects.list", DEADLINE);

    private AnswersApi() {}

    /** Requests the subjects, which are the same for all accounts. */
    public record ListSubjects() implements BusMessage {}

    /** All subjects. */
    public record Subjects(List<SubjectSummary> subjects) implements BusMessage {}

    /**
     * What can be asked about a subject, apart from what applies to all.
     *
     * @param needs the kinds of data of which a caller must be allowed at least one
     * @param conditions the names of parameters
     * @param hasFuture whether the operation {@code next} applies
     */
    public record SubjectSummary(
            HistoryQuery.Subject subject,
            Set<KindGroup> needs,
            List<HistoryQuery.Measure> measures,
            List<String> conditions,
            List<HistoryQuery.Grouping> groupings,
            boolean hasFuture) {}

    /**
     * Who asks.
     *
     * @param zone of today, of days without a known location, and of all days if places may not be read
     * @param generation the latest that the caller has seen, or 0
     */
    public record Asker(Owner owner, Set<KindGroup> allowed, ZoneId zone, long generation) {}

    /** Requests an answer with a page of rows. Without a limit, it has ten, or all countries or stays. */
    public record Compute(Asker asker, HistoryQuery query, int offset, OptionalInt limit) implements BusMessage {}

    /** Requests the answer that belongs above the results of a search. It is late after a few seconds, or after {@link #LONG_WAIT}. */
    public record Interpret(SearchRequest search, long generation, boolean waits) implements BusMessage {}

    /** Requests questions in German or else in English. */
    public record Suggest(Asker asker, boolean inGerman) implements BusMessage {}

    /** Texts to search for. */
    public record SuggestedQuestions(List<String> questions) implements BusMessage {}

    /**
     * An answer, or why a question that was understood has none.
     *
     * @param hasPendingScans whether it may still change, because scans are waiting for text recognition
     */
    public record Outcome(
            @JsonField(omitEmpty = true) Optional<HistoryAnswer> answer,
            @JsonField(omitEmpty = true) Optional<Unanswered> unanswered,

            @JsonField(value = "scans_pending", omitEmpty = true)
            boolean hasPendingScans)
            implements BusMessage {
        /** The text is no question. */
        public static final Outcome NONE = new Outcome(Optional.empty(), Optional.empty());

        /** An outcome that depends on no pending scan. */
        public Outcome(Optional<HistoryAnswer> answer, Optional<Unanswered> unanswered) {
            this(answer, unanswered, false);
        }
    }

    /**
     * What a search shows above its results.
     *
     * @param corrections the typos of the question
     * @param correctedQuestion the text without them; empty if there were none
     * @param problem why the text has neither an answer nor another reason, or why its quotes are missing
     */
    public record SearchAnswer(
            @JsonField(inline = true) Outcome outcome,
            @JsonField(hidden = true) List<Correction> corrections,

            @JsonField(value = "corrected_question", omitEmpty = true)
            String correctedQuestion,

            @JsonField(value = "not_understood", omitEmpty = true)
            Optional<NotUnderstood> notUnderstood,

            @JsonField(value = "answer_problem", omitEmpty = true)
            Optional<AnswerProblem> problem)
            implements BusMessage {
        /** The text is no question. */
        public static final SearchAnswer NONE =
                new SearchAnswer(Outcome.NONE, List.of(), "", Optional.empty(), Optional.empty());

        /** The same with a problem. */
        public SearchAnswer with(AnswerProblem other) {
            return new SearchAnswer(outcome, corrections, correctedQuestion, notUnderstood, Optional.of(other));
        }

        /** Returns the typos of the question, and then those that the search has corrected in other words. */
        public List<Correction> mergeCorrections(List<Correction> ofSearch) {
            Stream<Correction> others = ofSearch.stream()
                    .filter(other ->
                            corrections.stream().noneMatch(own -> own.word().equalsIgnoreCase(other.word())));
            return Stream.concat(corrections.stream(), others).toList();
        }
    }

    /** What has kept a text from being answered. The code is that of a fault, unless it is one of the constants. */
    public record AnswerProblem(String code, String detail) {
        /** The time was up, or the database too slow. The text may be no question at all. */
        public static final AnswerProblem LATE =
                new AnswerProblem("late", "The answer is late, because the lake is busy or slow. Ask again.");

        /** The question was not understood, but may have names that the index does not have yet. */
        public static final AnswerProblem INDEXING =
                new AnswerProblem("indexing", "Indexing is not finished. Ask again when it is.");
    }

    /**
     * Why a question about the user was declined.
     *
     * @param words those that are unknown, or do not go with the others; empty if no single words are to blame
     * @param suggestion the nearest question that has an answer, if there is one
     */
    public record NotUnderstood(
            List<String> words, @JsonField(omitEmpty = true) String suggestion) {}

    /** A question without an answer. An ambiguous one has up to ten candidates. */
    public record Unanswered(
            @JsonField(hyphens = true) Reason reason,
            HistoryQuery interpretation,
            @JsonField(omitEmpty = true) List<Candidate> candidates) {}

    /** Why there is no answer. */
    public enum Reason {
        /** Several people, places or artists have the name, or several records could be the anchor. */
        AMBIGUOUS,
        /** The period has no data for the subject. */
        NO_DATA,
        /** There is data, but no record meets the conditions. */
        NO_MATCH,
        /** The search index does not have the latest changes or texts yet, or some photos are not searched by content yet. */
        INDEXING,
        /** The search did not wait for the answer. {@link AnswersApi#COMPUTE} waits longer. */
        LATE,
        /** The related query finds no record. */
        NO_ANCHOR
    }

    /**
     * One meaning of an ambiguous name or anchor, and the question about it.
     *
     * @param detail a town or address that tells a name apart, or the local time at which an anchor starts
     * @param date the first day of an anchor
     */
    public record Candidate(
            String name,
            @JsonField(omitEmpty = true) String detail,
            @JsonField(omitEmpty = true) Optional<LocalDate> date,
            HistoryQuery interpretation) {
        /** One meaning of a name. */
        public Candidate(String name, String detail, HistoryQuery interpretation) {
            this(name, detail, Optional.empty(), interpretation);
        }

        /** The same with another question. */
        public Candidate with(HistoryQuery other) {
            return new Candidate(name, detail, date, other);
        }
    }
}
