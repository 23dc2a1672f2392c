package datapunk.lake.web.api;

import datapunk.lake.bus.ingest.StatementApi.StatementPreview;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.Ledger.FileLine;
import datapunk.lake.model.ElementNames;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;

/** Writes the tables of an import that may be bank statements, and the preview of one. */
final class StatementJson {
    private StatementJson() {}

    /** Lists the paths of these tables, each with the columns that the lake proposes. */
    static JsonArray listProposals(List<FileLine> files) {
        return new JsonArray(files.stream()
                .filter(file -> file.readAgain().isEmpty())
                .flatMap(file -> file.elements().keySet().stream())
                .filter(name -> name.startsWith(ElementNames.POSSIBLE_STATEMENT))
                .map(name ->
                        name.substring(ElementNames.POSSIBLE_STATEMENT.length()).split("\n", 2))
                .sorted(Comparator.comparing(parts -> parts[1]))
                .map(parts -> JsonObject.of("path", parts[1], "columns", parts[0]))
                .toList());
    }

    static JsonObject writePreview(StatementPreview preview) {
        List<JsonObject> columns = preview.columns().stream()
                .map(column -> JsonObject.of(
                        "name", column.name(), "role", column.role().isEmpty() ? null : column.role()))
                .toList();
        return JsonObject.of(
                "columns", new JsonArray(columns),
                "rows",
                        new JsonArray(
                                preview.rows().stream().map(RecordJson::write).toList()),
                "payments", preview.payments(),
                "rejected", preview.rejected(),
                "notes", new JsonArray(preview.notes()));
    }
}
