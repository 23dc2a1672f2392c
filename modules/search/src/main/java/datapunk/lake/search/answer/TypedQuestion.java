package datapunk.lake.search.answer;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.search.AnswersApi.AnswerProblem;
import datapunk.lake.bus.search.AnswersApi.NotUnderstood;
import datapunk.lake.bus.search.AnswersApi.Outcome;
import datapunk.lake.bus.search.AnswersApi.Reason;
import datapunk.lake.bus.search.AnswersApi.SearchAnswer;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.SearchResults.Correction;
import datapunk.lake.search.question.NearestQuestions;
import datapunk.lake.search.question.NearestQuestions.Proposal;
import datapunk.lake.search.question.ParsedQuestion;
import datapunk.lake.search.question.ParsedQuestion.Declined;
import datapunk.lake.search.question.ParsedQuestion.Understood;
import datapunk.lake.search.question.PhotoCountReader;
import datapunk.lake.search.question.QuestionParser;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.search.syntax.PhotographingPhrase;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Answers the text of a search, or says what it did not understand and what to ask instead. Calls block. */
public final class TypedQuestion {
    /** A proposal is tried by answering it, and the search waits for that. */
    private static final int MAX_TRIALS = 3;

    private final CallerData data;
    private final AnswerEngine engine;
    private final QuestionParser parser;
    private final String text;

    /** A question of one caller. */
    public TypedQuestion(CallerData data, String text) {
        this.data = data;
        this.text = text;
        engine = new AnswerEngine(data);
        ZoneId zone = data.asker().zone();
        parser = new QuestionParser(new CallerNames(data, engine), LocalDate.now(zone), zone);
    }

    /**
     * Answers it; fault {@code api-key-forbidden}.
     *
     * @param ifLate receives what to respond if the caller stops waiting, as soon as that is known
     */
    public SearchAnswer answer(Consumer<SearchAnswer> ifLate) throws IOException {
        ParsedQuestion parsed = parser.parse(text);
        Optional<SearchAnswer> answer =
                parsed instanceof Understood understood ? answer(understood, ifLate) : Optional.empty();
        if (answer.isEmpty()) {
            answer = answerAboutContent(ifLate);
        }
        return answer.isPresent()
                ? answer.get()
                : explain(parsed instanceof Declined declined ? declined.unknownWords() : List.of());
    }

    /** Returns nothing for a question whose parts do not go together. */
    private Optional<SearchAnswer> answer(Understood understood, Consumer<SearchAnswer> ifLate) throws IOException {
        try {
            HistoryQuery query = engine.admit(understood.query());
            ifLate.accept(describe(AnswerEngine.decline(Reason.LATE, query), understood));
            return Optional.of(describe(engine.answer(query, 0, OptionalInt.empty()), understood));
        } catch (FaultException e) {
            if (!e.fault().code().equals("question-invalid")) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** What photos show can be counted. When it was photographed is left to the photos that the search finds. */
    private Optional<SearchAnswer> answerAboutContent(Consumer<SearchAnswer> ifLate) throws IOException {
        if (!data.searchesPhotoContent()) {
            return Optional.empty();
        }
        if (PhotographingPhrase.asksForPhotos(text)) {
            return Optional.of(SearchAnswer.NONE);
        }
        Optional<Understood> count = new PhotoCountReader(parser).read(text);
        return count.isPresent() ? answer(count.get(), ifLate) : Optional.empty();
    }

    private SearchAnswer describe(Outcome outcome, Understood understood) {
        String corrected = text;
        for (Correction correction : understood.corrections()) {
            String word = correction.suggestion();
            boolean isCapitalised = Character.isUpperCase(correction.word().charAt(0));
            corrected = corrected.replaceAll(
                    "(?U)\\b" + Pattern.quote(correction.word()) + "\\b",
                    Matcher.quoteReplacement(
                            isCapitalised ? Character.toUpperCase(word.charAt(0)) + word.substring(1) : word));
        }
        return new SearchAnswer(
                outcome,
                understood.corrections(),
                corrected.equals(text) ? "" : corrected,
                Optional.empty(),
                Optional.empty());
    }

    private SearchAnswer explain(List<String> unknownWords) throws IOException {
        var nearest = new NearestQuestions(parser, text);
        if (!nearest.isAboutUser()) {
            return SearchAnswer.NONE;
        }
        if (!data.openIndex().snapshot().isCurrent()) {
            return SearchAnswer.NONE.with(AnswerProblem.INDEXING);
        }
        Optional<Proposal> proposal = findAnswerable(nearest.propose(unknownWords)
                .filter(this::isAdmitted)
                .limit(MAX_TRIALS)
                .iterator());
        List<String> words =
                unknownWords.isEmpty() ? proposal.map(Proposal::leftOut).orElse(List.of()) : unknownWords;
        var notUnderstood =
                new NotUnderstood(words, proposal.map(Proposal::text).orElse(""));
        return new SearchAnswer(Outcome.NONE, List.of(), "", Optional.of(notUnderstood), Optional.empty());
    }

    private boolean isAdmitted(Proposal proposal) {
        try {
            engine.admit(proposal.query());
            return true;
        } catch (FaultException _) {
            return false;
        }
    }

    private Optional<Proposal> findAnswerable(Iterator<Proposal> proposals) throws IOException {
        while (proposals.hasNext()) {
            Proposal proposal = proposals.next();
            try {
                if (engine.answer(proposal.query(), 0, OptionalInt.of(1))
                        .answer()
                        .isPresent()) {
                    return Optional.of(proposal);
                }
            } catch (FaultException e) {
                // Some combinations are only refused once the kind of their place is known.
                if (!e.fault().code().equals("question-invalid")) {
                    throw e;
                }
            }
        }
        return Optional.empty();
    }
}
