package datapunk.lake.search.spending;

import datapunk.lake.bus.search.SpendingApi.Role;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.correction.Correction.PaymentLink;
import datapunk.lake.search.booking.Booking;
import datapunk.lake.search.booking.Order;
import datapunk.lake.search.booking.Price;
import datapunk.lake.search.payment.BookedPayment;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Function;

/** All payments, bookings and orders of an account, with the transfers and refunds among the payments. It never changes. */
public final class MoneyRecords {
    final PaymentEdits edits;
    final ReceiptIndex receipts;
    final RefundMatcher refunds = new RefundMatcher();

    private final List<BookedPayment> payments;
    private final List<Booking> bookings;
    private final Map<UUID, BookedPayment> byId = new HashMap<>();
    private final Map<UUID, Optional<BookedPayment>> transfers = new HashMap<>();

    /** The payments are in the order of time. */
    MoneyRecords(List<BookedPayment> payments, PaymentEdits edits, List<Booking> bookings, List<Order> orders) {
        this.payments = payments;
        this.edits = edits;
        this.bookings = bookings;
        receipts = new ReceiptIndex(bookings, orders);
        payments.forEach(payment -> byId.put(payment.id().item(), payment));
        Map<String, String> names = new HashMap<>();
        Function<String, String> identify = name -> names.computeIfAbsent(name, MerchantNames::identify);
        applyEdits();
        transfers.putAll(new TransferMatcher(payments, identify)
                .match(payments.stream().filter(this::isOpenToTransferRules).toList()));
        refunds.match(
                payments.stream()
                        .filter(payment -> !isTransfer(payment)
                                && edits.find(PaymentLink.REFUND, payment).isEmpty())
                        .toList(),
                identify);
    }

    /** Lists the booked payments, the earliest first. */
    public List<BookedPayment> listPayments() {
        return payments;
    }

    /** Lists the bookings, cancelled ones too, the earliest first. */
    public List<Booking> listBookings() {
        return bookings;
    }

    /** Finds a payment whatever the time in its ID, which differs between the lists of a wall-clock time. */
    Optional<BookedPayment> find(ItemId id) {
        return Optional.ofNullable(byId.get(id.item()));
    }

    /** Finds what a payment counts as, unless it is pending. */
    public Optional<Role> findRole(ItemId id) {
        return find(id).map(this::findRole);
    }

    Role findRole(BookedPayment payment) {
        if (isTransfer(payment)) {
            return Role.TRANSFER;
        }
        if (payment.isDebit()) {
            return Role.EXPENSE;
        }
        return refunds.findRefunded(payment).isPresent() ? Role.REFUND : Role.INCOME;
    }

    boolean isTransfer(BookedPayment payment) {
        return transfers.containsKey(payment.id().item());
    }

    Optional<BookedPayment> findOtherHalf(BookedPayment payment) {
        return transfers.getOrDefault(payment.id().item(), Optional.empty());
    }

    /** Whether a payment is a debit and no transfer. */
    public boolean isExpense(BookedPayment payment) {
        return payment.isDebit() && !isTransfer(payment);
    }

    /** Returns what an expense cost after its refunds. */
    public Price computeNet(BookedPayment expense) {
        return new Price(refunds.computeNet(expense), expense.price().currency());
    }

    /** Finds the instant of the place that the user has given to a payment. It is empty if they have removed its place. */
    public Optional<OptionalLong> findPlaceEdit(BookedPayment payment) {
        return edits.find(PaymentLink.PLACE, payment).map(PaymentEdits.Edit::at);
    }

    /** Whether a payment is for an online order. This does not depend on a caller's rights, so that all get the same sums. */
    public boolean isOnline(BookedPayment payment, ZoneId zone) {
        return MerchantNames.isWebShop(payment.counterparty())
                || edits.find(PaymentLink.RECEIPT, payment)
                        .map(edit -> edit.other().flatMap(receipts::find).isPresent())
                        .orElseGet(() -> receipts.explain(payment, zone));
    }

    /** Lists the payments whose stored days are in a range, with both ends. */
    List<BookedPayment> listBetween(LocalDate first, LocalDate last) {
        return payments.subList(
                countBefore(first.toEpochDay()), countBefore(Math.max(first.toEpochDay(), last.toEpochDay() + 1)));
    }

    private int countBefore(long day) {
        int low = 0;
        int high = payments.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (payments.get(middle).storedDay().toEpochDay() < day) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private void applyEdits() {
        edits.list(PaymentLink.TRANSFER).forEach((id, edit) -> {
            if (edit.isLinked()) {
                transfers.put(id, edit.other().flatMap(this::find));
            }
        });
        edits.list(PaymentLink.REFUND).forEach((id, edit) -> {
            BookedPayment credit = byId.get(id);
            if (credit != null) {
                edit.other()
                        .flatMap(this::find)
                        .filter(this::isExpense)
                        .ifPresent(debit -> refunds.link(credit, debit));
            }
        });
    }

    private boolean isOpenToTransferRules(BookedPayment payment) {
        return edits.find(PaymentLink.TRANSFER, payment).isEmpty()
                && refunds.findRefunded(payment).isEmpty()
                && refunds.listRefunds(payment).isEmpty();
    }
}
