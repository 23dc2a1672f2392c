package datapunk.lake.search.spending;

import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.correction.Correction.PaymentLink;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.payment.BookedPayment;
import datapunk.lake.search.spending.EmailQueries.Email;
import datapunk.lake.search.spending.PaymentEdits.Edit;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the receipt of one payment among what the caller may read. Calls block.
 *
 * <p>It is the only order, booking or email that has its amount and {@link Receipt#explains} it. An email that is about
 * one of these orders or bookings is no further candidate. A receipt explains only the first of several equal payments.
 */
final class ReceiptFinder {
    private final Asker asker;
    private final MoneyRecords money;
    private final EmailReader emails;
    private final BookedPayment payment;
    private final ZoneId zone;

    /** Runs a query for emails. */
    interface EmailReader {
        List<Email> read(Function<EmailQueries, List<Email>> query);
    }

    ReceiptFinder(Asker asker, MoneyRecords money, EmailReader emails, BookedPayment payment) {
        this.asker = asker;
        this.emails = emails;
        this.payment = payment;
        this.money = money;
        zone = asker.zone();
    }

    /** Lists everything with its amount: those that explain it first, and then the nearest. */
    List<Receipt> listCandidates() {
        List<Receipt> records = money.receipts.listByAmount(payment).stream()
                .filter(this::isAllowed)
                .toList();
        List<Email> withAmount = asker.allowed().contains(KindGroup.MAIL)
                ? emails.read(queries -> queries.listByAmount(asker.owner(), payment))
                : List.of();
        return Stream.concat(
                        records.stream(),
                        withAmount.stream()
                                .filter(email -> records.stream().noneMatch(email::isAbout))
                                .map(Email::receipt))
                .sorted(Comparator.<Receipt, Boolean>comparing(receipt -> !receipt.explains(payment, zone))
                        .thenComparingLong(receipt ->
                                Math.abs(receipt.time() - payment.id().time())))
                .toList();
    }

    /** Chooses among the candidates, unless the user has done so. */
    Optional<Receipt> choose(List<Receipt> candidates) {
        Optional<Edit> edit = money.edits.find(PaymentLink.RECEIPT, payment);
        if (edit.isPresent()) {
            return edit.get().other().flatMap(this::find);
        }
        List<Receipt> possible = candidates.stream()
                .filter(receipt -> receipt.explains(payment, zone))
                .toList();
        return possible.size() == 1 && !isTaken(possible.getFirst())
                ? Optional.of(possible.getFirst())
                : Optional.empty();
    }

    /** Finds an order, booking or email by its ID. */
    Optional<Receipt> find(ItemId id) {
        return money.receipts
                .find(id)
                .or(() -> emails
                        .read(queries -> queries.find(asker.owner(), payment, id).stream()
                                .toList())
                        .stream()
                        .map(Email::receipt)
                        .findFirst())
                .filter(this::isAllowed);
    }

    private boolean isTaken(Receipt receipt) {
        return money.listBetween(receipt.findDay(zone), payment.storedDay()).stream()
                .takeWhile(earlier -> !earlier.equals(payment))
                .anyMatch(earlier -> earlier.price().equals(payment.price())
                        && money.isExpense(earlier)
                        && money.edits.find(PaymentLink.RECEIPT, earlier).isEmpty()
                        && receipt.explains(earlier, zone));
    }

    private boolean isAllowed(Receipt receipt) {
        return asker.allowed().contains(receipt.group());
    }
}
