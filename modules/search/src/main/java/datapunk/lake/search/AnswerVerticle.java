package datapunk.lake.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.AnswersApi.SearchAnswer;
import datapunk.lake.bus.search.BrowseApi;
import datapunk.lake.bus.search.BrowseApi.IndexedAnswer;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.answer.AnswerEngine;
import datapunk.lake.search.answer.QuestionSuggester;
import datapunk.lake.search.answer.TypedQuestion;
import datapunk.lake.search.browse.PlayRanking;
import datapunk.lake.search.browse.TopicBrowser;
import datapunk.lake.search.question.PhotoCountReader;
import datapunk.lake.search.question.QuestionParser;
import datapunk.lake.search.spending.MoneyQueries;
import datapunk.lake.search.subject.SubjectRules;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/** Answers {@link AnswersApi} and {@link BrowseApi} on threads of its own, so that a slow answer holds up no other search. */
final class AnswerVerticle extends VerticleBase {
    private static final int THREADS = 3;

    /** How long a search waits for its answer. This is longer than both wait for the index. */
    private static final int WAIT_SECONDS = 4;

    /** The search itself waits for the photo model while that loads. */
    private static final int WAIT_SECONDS_FOR_MODEL = 20;

    private final Bus bus;
    private final Accounts accounts;
    private final CallerWork work;

    AnswerVerticle(Bus bus, Accounts accounts, MoneyQueries money) {
        this.bus = bus;
        this.accounts = accounts;
        work = new CallerWork(bus, accounts, money, new RequestThreads("answers", THREADS));
    }

    @Override
    public Future<?> start() {
        bus.answer(
                AnswersApi.COMPUTE,
                request -> work.submit(
                        request.asker(),
                        data -> new AnswerEngine(data).answer(request.query(), request.offset(), request.limit())));
        bus.answer(AnswersApi.SUBJECTS, _ -> Future.succeededFuture(SubjectRules.summariseAll()));
        bus.answer(AnswersApi.INTERPRET, this::interpret);
        bus.answer(
                BrowseApi.RANK_PLAYS,
                question -> work.submit(
                        new Asker(question.owner(), Set.of(KindGroup.values()), ZoneId.of(question.zone()), 0),
                        data -> new IndexedAnswer(new PlayRanking(data, question).answer())));
        bus.answer(
                BrowseApi.TOPICS, request -> work.submit(request.asker(), data -> new TopicBrowser(data).listTopics()));
        bus.answer(
                BrowseApi.SUMMARISE,
                request -> work.submit(request.asker(), data -> new TopicBrowser(data).summarise(request)));
        bus.answer(
                BrowseApi.LIST,
                request ->
                        work.submit(request.selection().asker(), data -> new TopicBrowser(data).listRecords(request)));
        bus.answer(
                AnswersApi.SUGGEST,
                request -> work.submit(
                        request.asker(),
                        data -> new AnswersApi.SuggestedQuestions(
                                new QuestionSuggester(data, request.inGerman()).suggest())));
        return Future.succeededFuture();
    }

    private Future<SearchAnswer> interpret(AnswersApi.Interpret request) {
        SearchRequest search = request.search();
        if (!search.parse()
                || search.like().isPresent()
                || search.page().after().isPresent()
                || !search.filters().isEmpty()
                || !QuestionParser.mayBeQuestion(search.text())) {
            return Future.succeededFuture(SearchAnswer.NONE);
        }
        boolean mayLoad = PhotoCountReader.mayApply(search.text())
                && accounts.of(search.owner()).photos().mayNeedLoading();
        long seconds =
                request.waits() ? AnswersApi.LONG_WAIT.toSeconds() : mayLoad ? WAIT_SECONDS_FOR_MODEL : WAIT_SECONDS;
        var ifLate = new AtomicReference<>(SearchAnswer.NONE.with(AnswersApi.AnswerProblem.LATE));
        Future<SearchAnswer> answer = work.submit(
                new Asker(search.owner(), search.allowed(), search.zone(), request.generation()),
                data -> new TypedQuestion(data, search.text()).answer(ifLate::set));
        return answer.timeout(seconds, TimeUnit.SECONDS)
                .recover(failure -> failure instanceof TimeoutException
                        ? Future.succeededFuture(Objects.requireNonNull(ifLate.get()))
                        : Future.failedFuture(failure));
    }

    @Override
    public Future<?> stop() {
        return work.threads().stop(vertx);
    }
}
