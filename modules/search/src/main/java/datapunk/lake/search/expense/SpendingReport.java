package datapunk.lake.search.expense;

import datapunk.lake.bus.search.SpendingApi;
import datapunk.lake.bus.search.SpendingApi.AddUp;
import datapunk.lake.bus.search.SpendingApi.ListedExpense;
import datapunk.lake.bus.search.SpendingApi.Spending;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.booking.Price;
import datapunk.lake.search.payment.BookedPayment;
import datapunk.lake.search.subject.AnchorReader;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.search.subject.Expense;
import datapunk.lake.search.subject.ExpenseReader;
import java.time.LocalDate;
import java.util.List;

/** Answers {@link SpendingApi#ADD_UP}. */
public final class SpendingReport {
    private SpendingReport() {}

    /** Adds up the expenses of a request. Blocks. */
    public static Spending addUp(CallerData data, AddUp request) {
        Period away = request.from()
                .filter(_ -> request.isTrip())
                .map(first -> AnchorReader.readTripTimes(data).get(first))
                .orElse(Period.ALWAYS);
        List<Expense> ofDays = new ExpenseReader(data, request.from(), request.to())
                .list().stream()
                        .filter(expense -> includes(request, request.isTrip() ? expense.siteDay() : expense.day()))
                        .filter(expense -> !expense.hasTimeAtSite() || away.contains(expense.start()))
                        .toList();
        List<Expense> selected = ofDays.stream()
                .filter(expense -> !request.isTrip() || expense.hasSite())
                .filter(expense ->
                        request.place().isEmpty() || expense.site().placeId().equals(request.place()))
                .toList();
        return new Spending(
                Price.addUp(selected.stream().map(Expense::net)).stream()
                        .map(Price::toAmount)
                        .toList(),
                selected.size(),
                data.allows(KindGroup.PLACES)
                        ? (int) ofDays.stream()
                                .filter(expense -> !expense.hasSite())
                                .count()
                        : 0,
                selected.reversed().stream()
                        .limit(request.limit())
                        .map(SpendingReport::describe)
                        .toList());
    }

    private static boolean includes(AddUp request, LocalDate day) {
        return !day.isBefore(request.from().orElse(day))
                && !day.isAfter(request.to().orElse(day));
    }

    private static ListedExpense describe(Expense expense) {
        BookedPayment payment = expense.payment();
        return new ListedExpense(
                payment.id(),
                expense.day(),
                payment.counterparty(),
                expense.net().toAmount(),
                payment.original().map(price -> price.abs().toAmount()),
                ExpensePlaces.describe(expense));
    }
}
