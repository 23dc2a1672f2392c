package datapunk.lake.bus.store.correction;

import datapunk.lake.bus.media.DocumentId;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.DateDocument;
import datapunk.lake.model.correction.Correction.DocumentEdit;
import datapunk.lake.model.correction.Correction.DocumentTarget;
import datapunk.lake.model.correction.Correction.NameDocument;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.Optional;
import java.util.UUID;

/** Reads and writes the corrections of documents. An empty string removes the title or date that was set. */
final class DocumentEditJson {
    private DocumentEditJson() {}

    static JsonObject write(DocumentEdit edit) {
        JsonObject json = switch (edit) {
            case NameDocument named -> JsonObject.of("kind", "name-document", "name", named.name());
            case DateDocument dated ->
                JsonObject.of(
                        "kind",
                        "date-document",
                        "date",
                        dated.date().map(LocalDate::toString).orElse(""));
        };
        edit.document().content().ifPresent(hash -> json.put("content", hash.toString()));
        return json.put("document", edit.document().id());
    }

    /** Returns nothing for a correction of another kind. */
    static Optional<Correction> read(JsonObject json) {
        return Optional.ofNullable(
                switch (String.valueOf(json.getValue("kind"))) {
                    case "name-document" ->
                        new NameDocument(
                                readTarget(json), "".equals(json.getValue("name")) ? "" : CorrectionFields.name(json));
                    case "date-document" ->
                        new DateDocument(
                                readTarget(json),
                                "".equals(json.getValue("date"))
                                        ? Optional.empty()
                                        : Optional.of(CorrectionFields.date(json, "date")));
                    default -> null;
                });
    }

    private static DocumentTarget readTarget(JsonObject json) {
        DocumentId id = DocumentId.parse(String.valueOf(json.getValue("document")))
                .filter(one -> one.item().hasTime() || one.item().time() == ItemId.NO_TIME)
                .orElseThrow(() -> CorrectionFields.malformed("document must be an ID from /api/documents."));
        return switch (json.getValue("content")) {
            case null -> new DocumentTarget(id.toJson(), Optional.empty());
            case String hash
            when hash.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}") ->
                new DocumentTarget(id.toJson(), Optional.of(UUID.fromString(hash)));
            default -> throw CorrectionFields.malformed("content is set by the lake, so leave it out.");
        };
    }
}
