package datapunk.lake.search.receipt;

import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.search.booking.Price;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An email or document that has a total or cancels something. It keeps none of the text that is not needed.
 *
 * @param price empty for a cancellation
 * @param codes its words that may be references
 */
record StatedTotal(String reference, String sender, Optional<Price> price, Set<String> codes, Purchase purchase) {
    private static final Pattern CODE = Pattern.compile("[A-Z\\d][A-Z\\d.-]{4,28}[A-Z\\d]");

    /** Reads a text, unless it has neither a total nor the reference of something that it cancels. A document may have a date. */
    static Optional<StatedTotal> read(ItemId id, ReceiptText text, Optional<LocalDate> written) {
        boolean isCancellation = text.isCancellation();
        Optional<Price> price = isCancellation ? Optional.empty() : text.findTotal();
        if (price.isEmpty() && (!isCancellation || text.findReference().isEmpty())) {
            return Optional.empty();
        }
        PurchaseKind kind = text.findKind();
        String name = text.findName(kind);
        Optional<LocalDate> day = text.findFirstDay(kind).or(() -> written);
        List<String> towns = text.listTowns(kind);
        String reference = text.findReference();
        var part = new Purchase.Part(id, name, day, day.isEmpty(), kind == PurchaseKind.HOTEL ? name : "", towns, "");
        String words = String.join(
                " ",
                name,
                text.sender(),
                text.subject(),
                reference,
                towns.stream().findFirst().orElse(""),
                text.findGoods(kind));
        Set<String> codes = CODE.matcher(text.subject() + " " + text.body())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
        return Optional.of(new StatedTotal(
                reference,
                text.sender(),
                price,
                codes,
                new Purchase(kind, price, HistoryAnswer.Source.TEXTS, List.of(part), words)));
    }

    ItemId id() {
        return purchase.parts().getFirst().id();
    }
}
