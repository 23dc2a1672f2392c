package datapunk.lake.bus.store.correction;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.LinkPayment;
import datapunk.lake.model.correction.Correction.PaymentLink;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Reads and writes the corrections of a payment's links. */
final class PaymentEditJson {
    private PaymentEditJson() {}

    static JsonObject write(LinkPayment edit) {
        JsonObject json = JsonObject.of(
                "kind", edit.isLinked() ? "link-payment" : "unlink-payment",
                "payment", edit.payment(),
                "link", RecordJson.toCode(edit.link()));
        if (!edit.other().isEmpty()) {
            json.put("other", edit.other());
        }
        edit.at().ifPresent(at -> json.put("at", Instant.ofEpochMilli(at).toString()));
        return json;
    }

    /** Returns nothing for a correction of another kind. */
    static Optional<Correction> read(JsonObject json) {
        boolean isLinked = "link-payment".equals(json.getValue("kind"));
        if (!isLinked && !"unlink-payment".equals(json.getValue("kind"))) {
            return Optional.empty();
        }
        PaymentLink link = Stream.of(PaymentLink.values())
                .filter(one -> RecordJson.toCode(one).equals(json.getValue("link")))
                .findAny()
                .orElseThrow(() -> CorrectionFields.malformed("link must be transfer, refund, receipt or place."));
        boolean hasTime = isLinked && link == PaymentLink.PLACE;
        boolean hasOther = isLinked && !hasTime && (link != PaymentLink.TRANSFER || json.containsKey("other"));
        if ((!hasTime && json.containsKey("at")) || (!hasOther && json.containsKey("other"))) {
            throw CorrectionFields.malformed(
                    "at is only for linking a place, and other only for linking a transfer, refund or receipt.");
        }
        return Optional.of(new LinkPayment(
                readId(json, "payment"),
                link,
                isLinked,
                hasOther ? readId(json, "other") : "",
                hasTime ? OptionalLong.of(CorrectionFields.time(json, "at")) : OptionalLong.empty()));
    }

    private static String readId(JsonObject json, String name) {
        return ItemId.parse(String.valueOf(json.getValue(name)))
                .filter(id -> id.hasTime() || id.time() == ItemId.NO_TIME)
                .orElseThrow(() -> CorrectionFields.malformed(name + " must be an ID from /api/payments."))
                .text();
    }
}
