package datapunk.lake.bus.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.StartupWindow;
import datapunk.lake.bus.search.AnswersApi.AnswerProblem;
import datapunk.lake.bus.search.AnswersApi.Reason;
import datapunk.lake.bus.search.AnswersApi.SearchAnswer;
import datapunk.lake.bus.search.QuotesApi.Quotes;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.Set;

/** What a search shows above its results. A failure becomes the problem of the answer, so that the results still arrive. */
public record QuestionReply(SearchAnswer answer, Quotes quotes) {
    private static final Set<Reason> PENDING = Set.of(Reason.AMBIGUOUS, Reason.INDEXING, Reason.LATE);

    /** Asks for the answer and the quotes at once, as far as they are wanted. It never fails. */
    public static Future<QuestionReply> ask(
            Bus bus, AnswersApi.Interpret request, boolean wantsAnswer, boolean wantsQuotes, RequestScope scope) {
        Future<SearchAnswer> answer = wantsAnswer
                ? bus.ask(AnswersApi.INTERPRET, request, scope)
                        .otherwise(error -> SearchAnswer.NONE.with(describe(error)))
                : Future.succeededFuture(SearchAnswer.NONE);
        Future<Quotes> quotes =
                wantsQuotes ? bus.ask(QuotesApi.FIND, request.search(), scope) : Future.succeededFuture(Quotes.NONE);
        return answer.compose(found -> needsQuotes(found)
                ? quotes.map(passages -> new QuestionReply(found, passages))
                        .otherwise(error ->
                                new QuestionReply(found.with(found.problem().orElse(describe(error))), Quotes.NONE))
                : Future.succeededFuture(new QuestionReply(found, Quotes.NONE)));
    }

    /** Whether there is no answer, and neither a choice nor waiting would give one. */
    private static boolean needsQuotes(SearchAnswer answer) {
        return answer.outcome().answer().isEmpty()
                && answer.outcome().unanswered().stream().noneMatch(open -> PENDING.contains(open.reason()))
                && !answer.problem().equals(Optional.of(AnswerProblem.LATE));
    }

    /** A slow database can count as unavailable. If it really is, the search itself fails and says so. */
    private static AnswerProblem describe(Throwable error) {
        var failure = (FaultException) error; // The bus fails with nothing else.
        Fault fault = failure.fault();
        return StartupWindow.isTemporary(failure) || fault.code().equals("load-timeout")
                ? AnswerProblem.LATE
                : new AnswerProblem(fault.code(), fault.detail());
    }
}
