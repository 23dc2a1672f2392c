package datapunk.lake.search;

import static datapunk.lake.model.ObservationKind.DOCUMENT;
import static datapunk.lake.model.ObservationKind.MEDIA;
import static datapunk.lake.model.ObservationKind.MESSAGE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.ResultMemory;
import datapunk.lake.bus.media.PendingTexts;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.AnswerProblem;
import datapunk.lake.bus.search.AnswersApi.Outcome;
import datapunk.lake.bus.search.AnswersApi.Reason;
import datapunk.lake.bus.search.AnswersApi.SearchAnswer;
import datapunk.lake.bus.search.BookingApi;
import datapunk.lake.bus.search.MatchApi;
import datapunk.lake.bus.search.PaymentApi;
import datapunk.lake.bus.search.QuestionReply;
import datapunk.lake.bus.search.QuotesApi;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchRequest.Filters;
import datapunk.lake.bus.search.SearchStatus;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.bus.store.removal.SelectionApi.Action;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Database;
import datapunk.lake.search.spending.MoneyQueries;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A result is complete or says that it is not: while texts are pending, an answer is slow or payments are too many. */
@Tag("integrity")
@TimeLimit(seconds = 120)
class IncompleteResultsIT {
    private static final String NEXT_FLIGHT = "When is my next flight?";
    private static final Optional<LocalDate> FLIGHT_DAY = Optional.of(LocalDate.of(2150, 5, 1));

    private static SearchLake lake;
    private static Owner owner;

    @TempDir
    static Path folder;

    @BeforeAll
    static void load() throws Exception {
        lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))),
                folder,
                false,
                new ResultMemory(1 << 20, folder));
        owner = lake.newAccount();
        lake.load(owner, MoneyLife.write(folder));
        lake.settle(owner);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @AfterEach
    void finishTexts() {
        lake.pendingTexts.clear();
    }

    private static void extract(ObservationKind kind) {
        lake.pendingTexts.put(owner, Future.succeededFuture(new PendingTexts(Map.of(kind, 60L), Map.of(), false)));
    }

    private static void recognise(ObservationKind kind) {
        lake.pendingTexts.put(owner, Future.succeededFuture(new PendingTexts(Map.of(), Map.of(kind, 60L), false)));
    }

    private static Request ofKind(String text, String kind) {
        return Request.words(owner, text).filters(new Filters(Period.ALWAYS, List.of(kind), "", ""));
    }

    private static Outcome answer(String question) {
        return lake.answer(Request.automatic(owner, question));
    }

    private static SearchAnswer reply(Request request, boolean waits) {
        var question = new AnswersApi.Interpret(request.build(), 0, waits);
        return QuestionReply.ask(lake.bus, question, true, false, RequestScope.NONE)
                .await()
                .answer();
    }

    private static MatchApi.FoundItems select(Optional<Request> search, List<ItemId> ids, ObservationKind... except) {
        var limits = new MatchApi.Limits(List.of(), Set.of(except), false, true);
        return lake.ask(
                MatchApi.FIND,
                new MatchApi.FindItems(
                        owner, search.map(Request::build), Optional.empty(), ids, limits, ZoneOffset.UTC));
    }

    @Test
    void aSearchIsIndexingOnlyIfAPendingTextCouldMatch() {
        extract(MESSAGE);
        assertTrue(lake.searchOnce(Request.words(owner, "webcam")).indexing());
        assertTrue(lake.searchOnce(ofKind("-webcam", "mail")).indexing());
        assertTrue(lake.ask(
                        QuotesApi.FIND,
                        Request.automatic(owner, "What is my order number?").build())
                .indexing());
        assertFalse(lake.searchOnce(ofKind("", "mail")).indexing());
        assertFalse(lake.searchOnce(ofKind("webcam", "payment")).indexing());
        assertFalse(lake.searchOnce(Request.words(owner, "webcam").allowed(KindGroup.MONEY))
                .indexing());
        recognise(MEDIA);
        assertTrue(lake.searchOnce(ofKind("webcam", "photos")).indexing());
    }

    @Test
    void theStatusCountsPendingTextsAndSaysIfTheirWorkHasStopped() {
        var texts = new PendingTexts(Map.of(DOCUMENT, 60L), Map.of(MEDIA, 3L), true);
        lake.pendingTexts.put(owner, Future.succeededFuture(texts));
        SearchStatus status = lake.ask(SearchApi.STATUS, new SearchApi.ReadStatus(owner));
        assertEquals(63, status.pending());
        assertTrue(status.words().problem().contains("cannot be read"), status::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "What did I spend on hotels in 2019?",
                "Did I spend more on hotels or flights in 2019?",
                "How much did I pay for the trampoline?",
                "my next flight"
            })
    void aQuestionThatATextCouldChangeWaitsForIt(String question) {
        extract(DOCUMENT);
        assertEquals(Optional.of(Reason.INDEXING), answer(question).unanswered().map(AnswersApi.Unanswered::reason));
    }

    @Test
    void otherQuestionsDoNotWait() {
        extract(DOCUMENT);
        for (String question :
                List.of("How much did I pay at Konbini?", "When was I last in Japan?", "my last email")) {
            assertTrue(answer(question).answer().isPresent(), question);
        }
        Request byKey = Request.automatic(owner, NEXT_FLIGHT).allowed(KindGroup.BOOKINGS, KindGroup.MAIL);
        assertEquals(FLIGHT_DAY, lake.answer(byKey).answer().orElseThrow().date());
    }

    @Test
    void anAnswerMentionsPendingScansInsteadOfWaitingForThem() {
        recognise(DOCUMENT);
        Outcome outcome = answer(NEXT_FLIGHT);
        assertEquals(FLIGHT_DAY, outcome.answer().orElseThrow().date());
        assertTrue(outcome.hasPendingScans());
        assertFalse(answer("How much did I spend in March 2019?").hasPendingScans());
        recognise(MEDIA);
        assertFalse(answer(NEXT_FLIGHT).hasPendingScans());
    }

    @Test
    void anIncompleteSelectionIsNeitherDeletedNorHiddenNorExported() {
        extract(DOCUMENT);
        Optional<Request> search = Optional.of(Request.words(owner, "webcam"));
        MatchApi.FoundItems found = select(search, List.of());
        UUID id = lake.ask(
                        SelectionApi.CREATE,
                        new SelectionApi.Create(
                                owner, ZoneOffset.UTC, found.items(), found.preview(), found.spared(), found.person()))
                .id();
        var target = new SelectionApi.Target(owner, id);
        List<Executable> uses = List.of(
                () -> lake.ask(
                        SelectionApi.START, new SelectionApi.Start(target, Action.DELETE, OriginalsPolicy.AUTO, false)),
                () -> lake.ask(
                        SelectionApi.START, new SelectionApi.Start(target, Action.HIDE, OriginalsPolicy.AUTO, false)),
                () -> lake.ask(SelectionApi.LIST_CONTENTS, target));
        uses.forEach(use -> assertEquals(
                SelectionApi.INCOMPLETE, assertThrows(FaultException.class, use).fault()));

        assertFalse(select(search, List.of(), DOCUMENT).preview().indexing());
        ItemId one = found.items().getFirst().id();
        assertFalse(select(Optional.empty(), List.of(one)).preview().indexing());
    }

    @Test
    void aQuestionThatIsNotReadInTimeIsLateUnlessItsCallerWaits() {
        Promise<PendingTexts> slow = Promise.promise();
        lake.pendingTexts.put(owner, slow.future());
        Request question = Request.automatic(owner, NEXT_FLIGHT);
        Future<SearchAnswer> waiting =
                lake.bus.ask(AnswersApi.INTERPRET, new AnswersApi.Interpret(question.build(), 0, true));
        assertEquals(SearchAnswer.NONE.with(AnswerProblem.LATE), reply(question, false));
        slow.complete(PendingTexts.NONE);
        assertEquals(
                FLIGHT_DAY, waiting.await().outcome().answer().orElseThrow().date());
    }

    @Test
    void tooManyPaymentsAreReportedAndDoNotAffectBookings() throws Exception {
        Owner rich = lake.newAccount();
        lake.load(rich, MoneyLife.write(folder));
        String payments = IntStream.range(0, 3_000)
                .mapToObj(number -> "D01/15/2020\nT-" + (number + 1) + ".00\nPShop " + number + "\n^\n")
                .collect(Collectors.joining("", "!Type:Bank\n", ""));
        lake.load(rich, new Exports(folder).write("many.qif", payments));
        lake.settle(rich);

        assertEquals(
                Optional.of(MoneyQueries.TOO_MANY.detail()),
                reply(Request.automatic(rich, "How much did I spend in 2019?"), true)
                        .problem()
                        .map(AnswerProblem::detail));
        var all = new PaymentApi.Filter(
                List.of(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        assertEquals(
                MoneyQueries.TOO_MANY.detail(),
                lake.ask(PaymentApi.LIST, new PaymentApi.ListPayments(rich, all, 1, Optional.empty()))
                        .notice());

        assertEquals(
                FLIGHT_DAY,
                lake.answer(Request.automatic(rich, NEXT_FLIGHT))
                        .answer()
                        .orElseThrow()
                        .date());
        assertEquals(listBookings(owner), listBookings(rich));
    }

    private static BookingApi.Bookings listBookings(Owner account) {
        var asker = new AnswersApi.Asker(account, Set.of(KindGroup.BOOKINGS), ZoneOffset.UTC, 0);
        return lake.ask(
                BookingApi.LIST, new BookingApi.ListBookings(asker, Optional.empty(), Optional.empty(), 0, 100));
    }
}
