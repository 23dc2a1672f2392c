package datapunk.lake.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.BookingApi;
import datapunk.lake.bus.search.PaymentApi;
import datapunk.lake.bus.search.SpendingApi;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.booking.BookingList;
import datapunk.lake.search.expense.ExpensePlaces;
import datapunk.lake.search.expense.SpendingReport;
import datapunk.lake.search.payment.PaymentQueries;
import datapunk.lake.search.spending.MoneyQueries;
import datapunk.lake.search.spending.PaymentLinkReader;
import datapunk.lake.search.subject.CallerData;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** Answers {@link PaymentApi}, {@link SpendingApi} and {@link BookingApi}. */
final class PaymentVerticle extends VerticleBase {
    private static final int THREADS = 2;

    private final Bus bus;
    private final CallerWork work;
    private final PaymentQueries payments;
    private final MoneyQueries money;

    PaymentVerticle(Bus bus, Accounts accounts, MoneyQueries money, PaymentQueries payments) {
        this.bus = bus;
        this.money = money;
        this.payments = payments;
        work = new CallerWork(bus, accounts, money, new RequestThreads("payments", THREADS));
    }

    @Override
    public Future<?> start() {
        bus.answer(PaymentApi.LIST, this::list);
        bus.answer(
                SpendingApi.ADD_UP,
                request -> work.submit(request.asker(), data -> SpendingReport.addUp(data, request)));
        bus.answer(SpendingApi.LINKS, this::readPayment);
        bus.answer(
                SpendingApi.CHECK,
                request -> readLinks(request.asker(), (reader, _) -> {
                    request.edits().forEach(reader::check);
                    return new Done();
                }));
        bus.answer(
                BookingApi.LIST,
                request -> work.submit(request.asker(), data -> BookingList.select(data.readBookings(), request)));
        return Future.succeededFuture();
    }

    /** Payments that are too many to be linked are still listed, with a notice instead of their roles. */
    private Future<PaymentApi.PaymentList> list(PaymentApi.ListPayments request) {
        RequestScope scope = RequestScope.current();
        return work.submit(
                        new Asker(request.owner(), Set.of(KindGroup.MONEY), ZoneOffset.UTC, 0),
                        data -> Optional.of(data.readMoney()))
                .recover(error -> error instanceof FaultException e && e.fault().equals(MoneyQueries.TOO_MANY)
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(error))
                .compose(records -> bus.results()
                        .submit(
                                request.owner(),
                                scope,
                                _ -> payments.list(request, id -> records.flatMap(all -> all.findRole(id))))
                        .map(list -> records.isPresent() ? list : list.withNotice(MoneyQueries.TOO_MANY.detail())));
    }

    private Future<SpendingApi.PaymentLinks> readPayment(SpendingApi.ReadLinks request) {
        return readLinks(
                request.asker(), (reader, data) -> reader.read(request.payment(), data.hasPendingAttachments()));
    }

    private <T> Future<T> readLinks(Asker asker, BiFunction<PaymentLinkReader, CallerData, T> query) {
        RequestScope scope = RequestScope.current();
        return work.submit(
                asker,
                data -> query.apply(
                        new PaymentLinkReader(asker, data.readMoney(), new ExpensePlaces(data), money, scope), data));
    }

    @Override
    public Future<?> stop() {
        return work.threads().stop(vertx);
    }
}
