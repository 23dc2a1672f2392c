package datapunk.lake.formats.bank;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.bank.Payment.PaymentTime;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.FormerItem;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Set;

/**
 * Turns the payments of one file into records, and masks their account numbers.
 *
 * <p>The key is the account, day, amount and text, with an ordinal among the equal entries of the file. Two coffees of
 * 3.20 on one day get the ordinals 1 and 2. Another export of that day gives the same two keys, so it adds nothing. The
 * IDs of banks are no part of the key, because they can be empty or change between exports.
 */
final class PaymentWriter {
    /** The feed of all statements of banks, so that one account can be recognised in several formats. */
    static final Feed BANK = new Feed("bank", Feed.Precision.SECOND, false);

    /** The attributes to which the lake gives a meaning. A value of the source with such a name is renamed. */
    private static final Set<String> RESERVED = Set.of(
            "amount",
            "currency",
            "bookedOn",
            "status",
            "account",
            "bank",
            "method",
            "originalAmount",
            "originalCurrency",
            "format",
            "allDay",
            "floating",
            "utcAssumed",
            "timeAlternatives",
            "replaced by",
            FormerItem.ATTRIBUTE);

    private static final char DELETE = 0x7f;

    private final Feed feed;
    private final Sink sink;
    private final ZonelessTimes times;
    private final Occurrences entries = new Occurrences();
    private final BoundedCache<String, PaymentMethod> methods = new BoundedCache<>();
    private final AttributesBuilder attributes = new AttributesBuilder();

    PaymentWriter(Feed feed, ReadOptions options, Sink sink) {
        this.feed = feed;
        this.sink = sink;
        this.times = new ZonelessTimes(options, sink);
    }

    /** @param format tells apart the formats of one account; only one of them counts for each day */
    void write(Payment payment, String format) {
        BankAccount account = payment.account;
        String counterparty = tidy(payment.counterparty);
        String purpose = tidy(payment.purpose);
        String sum = ItemRecord.key(
                account.label(),
                account.bank(),
                payment.amount.stripTrailingZeros().toPlainString(),
                payment.currency,
                payment.isPending);
        // PayPal's day depends on the zone of the export, and its IDs are unique.
        boolean hasUniqueId = !payment.id.isEmpty() && !feed.equals(BANK);
        String text =
                payment.id.isEmpty() ? (counterparty + purpose).replace(" ", "").toLowerCase(Locale.ROOT) : payment.id;
        String entry = ItemRecord.key(sum, hasUniqueId ? "" : payment.bookedOn, text);

        addFields(payment, format, counterparty + " " + purpose);
        Span span = findSpan(payment.paid.orElseGet(() -> new PaymentTime(payment.bookedOn)));
        payment.others.forEach((name, value) -> {
            String stored = RESERVED.contains(name) ? "source " + name : account.mask(name);
            attributes.put(stored, account.mask(value));
        });
        sink.record(ItemRecord.of(feed, ObservationKind.PAYMENT, payment.position)
                .span(span)
                .key(entry, entries.add(entry))
                .title(account.mask(counterparty))
                .body(purpose.equals(counterparty) ? "" : account.mask(purpose))
                .attributes(attributes.build())
                .build());
    }

    private void addFields(Payment payment, String format, String text) {
        attributes.put("amount", format(payment.amount, payment.currency));
        attributes.put("currency", payment.currency);
        attributes.put("bookedOn", payment.bookedOn.toString());
        attributes.put("status", payment.isPending ? "pending" : "booked");
        attributes.put("account", payment.account.label());
        if (!payment.account.bank().isEmpty()) {
            attributes.put("bank", AccountNumbers.mask(payment.account.bank()));
        }
        attributes.put("method", findMethod(payment, text).code());
        if (payment.originalAmount.isPresent()
                && !payment.originalCurrency.isEmpty()
                && !payment.originalCurrency.equals(payment.currency)) {
            BigDecimal original = payment.originalAmount.get().abs();
            attributes.put(
                    "originalAmount",
                    format(payment.amount.signum() < 0 ? original.negate() : original, payment.originalCurrency));
            attributes.put("originalCurrency", payment.originalCurrency);
        }
        attributes.put("format", format);
    }

    private PaymentMethod findMethod(Payment payment, String text) {
        PaymentMethod method = methods.get(payment.type, PaymentMethod::ofType);
        if (payment.isTransfer && method != PaymentMethod.FEE) {
            return PaymentMethod.TRANSFER;
        }
        method = method == PaymentMethod.OTHER ? PaymentMethod.ofText(text) : method;
        // A credit on a card's account may be its repayment.
        return method == PaymentMethod.OTHER && payment.isCardAccount && payment.amount.signum() < 0
                ? PaymentMethod.CARD
                : method;
    }

    private Span findSpan(PaymentTime paid) {
        if (paid.time().isEmpty()) {
            attributes.putJson("allDay", "true");
            long start = paid.day().toEpochDay() * Fix.DAY;
            return Span.between(start, start + Fix.DAY);
        }
        LocalDateTime local = paid.day().atTime(paid.time().get());
        long time = local.atZone(paid.zone().orElse(ZoneOffset.UTC)).toInstant().toEpochMilli();
        return Span.at(paid.zone().isPresent() ? time : times.local(time, attributes));
    }

    /** Writes an amount with the usual decimals of its currency, and with more if it has them. */
    static String format(BigDecimal amount, String currency) {
        BigDecimal shortest = amount.stripTrailingZeros();
        return shortest.setScale(
                        Math.max(shortest.scale(), Currencies.countDecimals(currency)), RoundingMode.UNNECESSARY)
                .toPlainString();
    }

    /** Turns each run of spaces and control characters into one space. */
    private static String tidy(String text) {
        var tidied = new StringBuilder(text.length());
        boolean isAfterSpace = true;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean isSpace = c <= ' ' || c == DELETE || (c > DELETE && Character.isSpaceChar(c));
            if (!isSpace || !isAfterSpace) {
                tidied.append(isSpace ? ' ' : c);
            }
            isAfterSpace = isSpace;
        }
        return tidied.toString().strip();
    }
}
