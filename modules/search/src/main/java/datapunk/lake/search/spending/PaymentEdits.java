package datapunk.lake.search.spending;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.correction.Correction.LinkPayment;
import datapunk.lake.model.correction.Correction.PaymentLink;
import datapunk.lake.search.payment.BookedPayment;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What the user has said about the links of payments.
 *
 * <p>The latest edit of each link applies. A payment is a transfer or a refund, never both, so linking it as one ends the
 * other. Changing one half of a pair returns the other half to the rules.
 */
final class PaymentEdits {
    private final Map<PaymentLink, Map<UUID, Edit>> edits = new EnumMap<>(PaymentLink.class);
    private final Map<UUID, UUID> replacements;

    /** A link that the user has set or removed. {@code at} is the instant of a place. */
    record Edit(boolean isLinked, Optional<ItemId> other, OptionalLong at) {}

    /** An edit passes to the payment that is shown in place of its own. */
    PaymentEdits(List<LinkPayment> corrections, Map<UUID, UUID> replacements) {
        this.replacements = replacements;
        Stream.of(PaymentLink.values()).forEach(link -> edits.put(link, new LinkedHashMap<>()));
        corrections.forEach(this::apply);
    }

    Optional<Edit> find(PaymentLink link, BookedPayment payment) {
        return Optional.ofNullable(list(link).get(payment.id().item()));
    }

    /** Returns the edits of one link by their payments. */
    Map<UUID, Edit> list(PaymentLink link) {
        return Objects.requireNonNull(edits.get(link));
    }

    private void apply(LinkPayment correction) {
        ItemId payment = follow(ItemId.parse(correction.payment()).orElseThrow());
        Optional<ItemId> other = ItemId.parse(correction.other()).map(this::follow);
        boolean isRefund = correction.link() == PaymentLink.REFUND && correction.isLinked();
        if (correction.link() == PaymentLink.TRANSFER || isRefund) {
            release(payment.item(), correction.isLinked());
            other.ifPresent(id -> release(id.item(), !isRefund));
        }
        list(correction.link()).put(payment.item(), new Edit(correction.isLinked(), other, correction.at()));
        if (correction.link() == PaymentLink.TRANSFER) {
            other.ifPresent(id -> list(PaymentLink.TRANSFER)
                    .put(id.item(), new Edit(true, Optional.of(payment), OptionalLong.empty())));
        }
    }

    private void release(UUID payment, boolean endsRefund) {
        Map<UUID, Edit> transfers = list(PaymentLink.TRANSFER);
        Optional.ofNullable(transfers.remove(payment))
                .flatMap(Edit::other)
                .ifPresent(other -> transfers.remove(other.item()));
        if (endsRefund) {
            list(PaymentLink.REFUND).remove(payment);
        }
    }

    private ItemId follow(ItemId id) {
        return new ItemId(id.time(), replacements.getOrDefault(id.item(), id.item()));
    }
}
