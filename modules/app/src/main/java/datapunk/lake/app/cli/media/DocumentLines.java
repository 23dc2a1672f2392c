package datapunk.lake.app.cli.media;

import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Turns the responses about documents into lines for a terminal. */
final class DocumentLines {
    private DocumentLines() {}

    static List<String> describeList(JsonObject page, ZoneId zone) {
        JsonArray documents = page.getJsonArray("documents");
        if (documents.isEmpty()) {
            return List.of("No documents were found.");
        }
        List<List<String>> rows = new ArrayList<>(List.of(List.of("ID", "Date", "Source", "Text", "Name")));
        for (int i = 0; i < documents.size(); i++) {
            JsonObject file = documents.getJsonObject(i);
            Instant time = file.getInstant("time");
            ZoneId local = "message".equals(file.getString("timeFrom")) ? zone : ZoneOffset.UTC;
            String day = time == null ? "" : LocalDate.ofInstant(time, local).toString();
            String name =
                    TextFormat.line(Objects.requireNonNullElse(file.getString("title"), file.getString("name")), 60);
            rows.add(List.of(file.getString("id"), day, file.getString("source"), file.getString("state"), name));
        }
        List<String> lines = new ArrayList<>(TextFormat.table(rows));
        lines.add("Showing " + documents.size() + " of " + TextFormat.number(page.getLong("total"), "document") + ".");
        if (page.getString("next") != null) {
            lines.add("For the next page, add: --after=" + page.getString("next"));
        }
        return Collections.unmodifiableList(lines);
    }

    static List<String> describeEdit(JsonObject edit) {
        String id = edit.getJsonArray("ids").getString(0);
        return List.of("Document edited.", "Undo with: " + CommandName.with("edit undo --batch " + id));
    }

    static List<String> describeText(JsonObject document) {
        JsonArray texts = document.getJsonArray("texts");
        boolean isRunning = "running".equals(document.getString("recognition"));
        if (document.containsKey("reason") && texts.isEmpty() && !isRunning) {
            throw new LakeClientException("The document has no text. " + document.getString("reason"), false);
        }
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < texts.size(); i++) {
            if (texts.size() > 1) {
                lines.add("[Page " + (i + 1) + "]");
            }
            texts.getString(i).replace("\t", "    ").lines().forEach(lines::add);
        }
        if (isRunning) {
            lines.add("[Its pages are still being recognised.]");
        } else if (document.containsKey("reason")) {
            lines.add("[Some text is missing. " + document.getString("reason") + "]");
        } else if (document.getBoolean("truncated")) {
            lines.add("[Some text is missing because the document is very long or damaged.]");
        }
        return lines;
    }

    static List<String> describeStatus(JsonObject status) {
        List<String> lines = new ArrayList<>();
        long pending = status.getLong("pending");
        lines.add(
                pending == 0
                        ? "Text extraction is up to date."
                        : "Extracting the text of " + TextFormat.number(pending, "document") + ".");
        JsonObject ocr = status.getJsonObject("ocr");
        long done = ocr.getLong("pagesDone");
        long left = ocr.getLong("pagesLeft");
        lines.add("Text recognition is " + (ocr.getBoolean("enabled") ? "on" : "off") + ". It has read "
                + TextFormat.number(done) + " of " + TextFormat.number(done + left, "page") + ".");
        if (ocr.getBoolean("enabled") && left > 0 && ocr.getValue("secondsLeft") instanceof Number seconds) {
            lines.add("The rest will take about " + TextFormat.seconds(seconds.doubleValue()) + ".");
        }
        if (!ocr.getJsonArray("installedLanguages").isEmpty()) {
            lines.add("Languages: " + join(ocr, "languages") + " (installed: " + join(ocr, "installedLanguages") + ")");
        }
        if (!status.getJsonArray("missingTools").isEmpty()) {
            lines.add("To read all documents, install " + join(status, "missingTools") + " and restart the lake.");
        }
        return lines;
    }

    private static String join(JsonObject object, String field) {
        return object.getJsonArray(field).stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
