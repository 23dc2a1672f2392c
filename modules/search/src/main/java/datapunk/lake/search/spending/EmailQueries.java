package datapunk.lake.search.spending;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Queries;
import datapunk.lake.search.payment.BookedPayment;
import datapunk.lake.search.text.Tokens;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the emails that may be receipts. Its calls block, and must run within the result budget. */
final class EmailQueries {
    /** The length from which a word with a digit is taken for a reference. */
    private static final int SHORTEST_REFERENCE = 6;

    private final Queries queries;

    /** An email as a receipt, with the {@link MerchantNames#listWords} of its text and attachments. */
    record Email(Receipt receipt, List<String> words) {
        /** Whether it only repeats an order or booking. */
        boolean isAbout(Receipt other) {
            return other.emails().contains(receipt.id().item())
                    || MerchantNames.hasName(words, MerchantNames.listWords(other.reference()));
        }
    }

    EmailQueries(Pool pool) {
        queries = Queries.withinBudget(pool, EmailQueries.class);
    }

    /** Lists those from the weeks around a payment that have its amount, or its original amount. */
    List<Email> listByAmount(Owner owner, BookedPayment payment) {
        String pattern = Stream.concat(Stream.of(payment.price()), payment.original().stream())
                .map(AmountPattern::write)
                .collect(Collectors.joining("|"));
        long time = payment.id().time();
        long from = time - 2L * Receipt.MAX_DAYS * Fix.DAY;
        return queries.list(
                        "emails", row -> toEmail(row, payment), owner.shard(), from, time + 3 * Fix.DAY, pattern, null)
                .await();
    }

    /** Finds one by an ID whose time may be a local one. */
    Optional<Email> find(Owner owner, BookedPayment payment, ItemId id) {
        return !id.hasTime()
                ? Optional.empty()
                : queries
                        .list(
                                "emails",
                                row -> toEmail(row, payment),
                                owner.shard(),
                                id.time() - Fix.DAY,
                                id.time() + Fix.DAY,
                                "",
                                id.item())
                        .await()
                        .stream()
                        .findFirst();
    }

    private static Email toEmail(Row row, BookedPayment payment) {
        var id = new ItemId(row.getLong(0), row.getUUID(1));
        List<String> words = MerchantNames.listWords(row.getString(4));
        String reference = Tokens.sequence(payment.counterparty() + " " + payment.purpose()).stream()
                .filter(word ->
                        word.length() >= SHORTEST_REFERENCE && word.chars().anyMatch(Character::isDigit))
                .filter(word -> words.containsAll(MerchantNames.listWords(word)))
                .findFirst()
                .orElse("");
        return new Email(
                new Receipt(
                        id,
                        ObservationKind.MESSAGE,
                        KindGroup.MAIL,
                        row.getString(2),
                        row.getString(3),
                        reference.toUpperCase(Locale.ROOT),
                        id.time(),
                        Set.of()),
                words);
    }
}
