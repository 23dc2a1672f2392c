package datapunk.lake.search.receipt;

import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.search.booking.Price;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * One thing that was booked or ordered, however many emails, passes and texts name it.
 *
 * @param parts its legs, or its only part, in the order of time
 * @param words all that the condition {@code title} can find it by
 */
public record Purchase(
        PurchaseKind kind, Optional<Price> price, HistoryAnswer.Source source, List<Part> parts, String words) {
    /**
     * A stay, a leg of a journey or an order.
     *
     * @param id of its record. Its time is that of the part, unless the part has a day of its own and no time
     * @param day its first day as written
     * @param venue the name of a hotel or another place
     * @param towns the names that its town may have, the most likely first
     * @param country as written
     */
    public record Part(
            ItemId id,
            String name,
            Optional<LocalDate> day,
            boolean hasTime,
            String venue,
            List<String> towns,
            String country) {}
}
