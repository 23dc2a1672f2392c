package datapunk.lake.search.spending;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.SpendingApi;
import datapunk.lake.bus.search.SpendingApi.Candidates;
import datapunk.lake.bus.search.SpendingApi.LinkedPayment;
import datapunk.lake.bus.search.SpendingApi.LinkedReceipt;
import datapunk.lake.bus.search.SpendingApi.PaymentLinks;
import datapunk.lake.bus.search.SpendingApi.PaymentPlace;
import datapunk.lake.bus.search.SpendingApi.PossiblePlace;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.correction.Correction.LinkPayment;
import datapunk.lake.model.correction.Correction.PaymentLink;
import datapunk.lake.search.booking.Price;
import datapunk.lake.search.payment.BookedPayment;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Describes the links of payments, and checks corrections of them, for one request. Calls block. */
public final class PaymentLinkReader {
    private static final int MAX_CANDIDATES = 20;
    private static final int TRANSFER_DAYS = 31;
    private static final int REFUND_DAYS = 366;

    private final Asker asker;
    private final MoneyRecords money;
    private final Places places;
    private final ReceiptFinder.EmailReader emails;

    /** What the caller may read of the timeline. */
    public interface Places {
        /** Finds where an expense was made. */
        Optional<PaymentPlace> find(BookedPayment expense);

        /** Lists the stays on the first day of its booking, if it has one, and on the days on which it can have been paid. */
        Stream<PossiblePlace> listPossible(BookedPayment expense, Optional<LocalDate> booked);

        /** Whether it is known where the user was at an instant. */
        boolean isKnown(long time);
    }

    /** Reads the caller's payments. */
    public PaymentLinkReader(
            Asker asker, MoneyRecords money, Places places, MoneyQueries queries, RequestScope request) {
        this.asker = asker;
        this.money = money;
        this.places = places;
        emails = query -> queries.readEmails(asker.owner(), request, query);
    }

    /** Answers {@link SpendingApi#LINKS}. While attachments are pending, one of them may be the receipt. */
    public PaymentLinks read(ItemId id, boolean hasPendingAttachments) {
        BookedPayment payment = require(id);
        Optional<BookedPayment> expense = Optional.of(payment).filter(money::isExpense);
        var finder = new ReceiptFinder(asker, money, emails, payment);
        List<Receipt> receipts = expense.isPresent() ? finder.listCandidates() : List.of();
        Optional<Receipt> receipt = expense.flatMap(_ -> finder.choose(receipts));
        return new PaymentLinks(
                money.findRole(payment),
                expense.map(one -> money.computeNet(one).toAmount()),
                money.findOtherHalf(payment)
                        .or(() -> money.refunds.findRefunded(payment))
                        .map(PaymentLinkReader::describe),
                describe(money.refunds.listRefunds(payment).stream()),
                expense.flatMap(places::find),
                receipt.map(this::describe),
                Stream.of(PaymentLink.values())
                        .filter(link -> money.edits.find(link, payment).isPresent())
                        .toList(),
                new Candidates(
                        describe(listOpposites(payment)),
                        describe(listRefundable(payment)),
                        receipts.stream()
                                .limit(MAX_CANDIDATES)
                                .map(this::describe)
                                .toList(),
                        expense.isPresent() ? listPlaces(payment, receipt) : List.of()),
                expense.isPresent() && hasPendingAttachments);
    }

    /** Answers {@link SpendingApi#CHECK}. */
    public void check(LinkPayment edit) {
        BookedPayment payment = require(ItemId.parse(edit.payment()).orElseThrow());
        Optional<ItemId> other = ItemId.parse(edit.other());
        if (edit.at().isPresent()) {
            require(payment.isDebit(), "Only money that left an account can have a place.");
            require(places.isKnown(edit.at().getAsLong()), "The lake does not know where you were at that time.");
        } else if (other.isPresent()) {
            checkOther(edit.link(), payment, other.get());
        }
    }

    private void checkOther(PaymentLink link, BookedPayment payment, ItemId other) {
        if (link == PaymentLink.RECEIPT) {
            require(payment.isDebit(), "Only money that left an account can have a receipt.");
            require(
                    new ReceiptFinder(asker, money, emails, payment).find(other).isPresent(),
                    "The receipt must be an order, a booking or an email.");
        } else if (link == PaymentLink.REFUND) {
            require(
                    isRefundable(require(other), payment),
                    "A refund is a credit, for a payment of at least as much in the same currency.");
        } else {
            require(
                    payment.price().amount().signum()
                                    * require(other).price().amount().signum()
                            < 0,
                    "A transfer is money out of one account and into another.");
        }
    }

    private Stream<BookedPayment> listOpposites(BookedPayment payment) {
        var opposite =
                new Price(payment.price().amount().negate(), payment.price().currency());
        LocalDate day = payment.storedDay();
        return money.listBetween(day.minusDays(TRANSFER_DAYS), day.plusDays(TRANSFER_DAYS)).stream()
                .filter(other ->
                        other.price().equals(opposite) && !other.account().equals(payment.account()))
                .sorted(Comparator.comparingLong(
                        other -> Math.abs(other.id().time() - payment.id().time())));
    }

    /** Payments to the same counterparty come first, and then others of the same amount. */
    private Stream<BookedPayment> listRefundable(BookedPayment credit) {
        List<BookedPayment> debits =
                money.listBetween(credit.storedDay().minusDays(REFUND_DAYS), credit.storedDay()).reversed().stream()
                        .filter(debit -> isRefundable(debit, credit))
                        .toList();
        Comparator<BookedPayment> equalFirst =
                Comparator.comparing(debit -> !debit.price().abs().equals(credit.price()));
        return Stream.concat(
                        debits.stream()
                                .filter(debit ->
                                        MerchantNames.mentions(debit.counterparty(), credit.counterparty(), ""))
                                .sorted(equalFirst),
                        debits.stream().filter(debit -> debit.price().abs().equals(credit.price())))
                .distinct();
    }

    private static boolean isRefundable(BookedPayment debit, BookedPayment credit) {
        return credit.isCredit()
                && debit.price().currency().equals(credit.price().currency())
                && debit.price().amount().negate().compareTo(credit.price().amount()) >= 0;
    }

    private List<PossiblePlace> listPlaces(BookedPayment expense, Optional<Receipt> receipt) {
        Optional<LocalDate> booked = money.listBookings().stream()
                .filter(booking -> receipt.map(Receipt::id).equals(Optional.of(booking.id())))
                .findFirst()
                .flatMap(booking -> booking.findFirstDay(asker.zone()));
        Set<PaymentPlace> seen = new HashSet<>();
        return places.listPossible(expense, booked)
                .filter(one -> seen.add(one.place()))
                .limit(MAX_CANDIDATES)
                .toList();
    }

    private LinkedReceipt describe(Receipt receipt) {
        return new LinkedReceipt(
                receipt.id(),
                receipt.kind().code(),
                receipt.title(),
                receipt.reference(),
                receipt.time() == Receipt.UNDATED ? Optional.empty() : Optional.of(receipt.findDay(asker.zone())));
    }

    private static List<LinkedPayment> describe(Stream<BookedPayment> payments) {
        return payments.limit(MAX_CANDIDATES).map(PaymentLinkReader::describe).toList();
    }

    private static LinkedPayment describe(BookedPayment payment) {
        Price price = payment.price();
        return new LinkedPayment(
                payment.id(),
                payment.bookedOn(),
                payment.counterparty(),
                payment.account(),
                price.amount().toPlainString(),
                price.currency());
    }

    private BookedPayment require(ItemId id) {
        return money.find(id).orElseThrow(SpendingApi.PAYMENT_UNKNOWN::exception);
    }

    private static void require(boolean isValid, String sentence) {
        if (!isValid) {
            throw Fault.user("payment-link-invalid", sentence).exception();
        }
    }
}
