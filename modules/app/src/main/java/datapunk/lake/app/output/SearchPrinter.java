package datapunk.lake.app.output;

import datapunk.lake.bus.store.OrderDetails;
import datapunk.lake.bus.store.PaymentAmount;
import datapunk.lake.embedding.PhotoModel;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the responses of the search routes. */
public final class SearchPrinter {
    private static final int MAX_LISTED_LANGUAGES = 8;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm xxx", Locale.ROOT);
    private static final String INDENT = "  ";

    private final Terminal out;
    private final ZoneId zone;

    /** Prints to this terminal, with times in this zone. */
    public SearchPrinter(Terminal out, ZoneId zone) {
        this.out = out;
        this.zone = zone;
    }

    /** Prints the answer or the quotes for a question, a page of results, and how the query was understood. */
    public void results(JsonObject page) {
        List<String> answer = AnswerText.format(page);
        if (!answer.isEmpty()) {
            answer.forEach(out::say);
            if (page.getLong("total") == 0
                    && Stream.of("not_understood", "answer_problem", "quotes").noneMatch(page::containsKey)) {
                return;
            }
            out.say("");
        }
        if (page.containsKey("quotes")) {
            out.say("Passages that may answer the question:");
            out.say("");
            objects(page, "quotes").forEach(quote -> printRecord(quote, "text"));
            out.say("Results:");
            out.say("");
        }
        List<JsonObject> results = objects(page, "results");
        results.forEach(this::printResult);
        out.say(page.getLong("total") == 0 ? "Nothing found." : summary(page, results.size()));
        for (JsonObject filter : objects(page, "filters")) {
            out.say("Filtered by " + filter.getString("type") + " " + filter.getString("value")
                    + ". To search for those words instead, add --no-parse.");
        }
        for (Object word : page.getJsonArray("unknown_operators", new JsonArray())) {
            out.say("\"" + word + "\" is not an operator, so it was searched as text.");
        }
        for (JsonObject typo : objects(page, "corrections")) {
            if (!AnswerText.showsCorrection(page, typo)) {
                out.say("Searched for \"" + typo.getString("suggestion") + "\" instead of \"" + typo.getString("word")
                        + "\".");
            }
        }
        if (page.containsKey("notice")) {
            out.say(page.getString("notice"));
        }
        if (page.containsKey("photo_notice")) {
            out.say(page.getString("photo_notice"));
        }
        warnIfIndexing(page);
        if (page.getString("next") != null) {
            out.say("For the next page, add: --after=" + page.getString("next"));
        }
    }

    /** Prints only the {@code answer} or {@code unanswered} of an object. */
    public void printAnswer(JsonObject outcome) {
        AnswerText.format(outcome).forEach(out::say);
    }

    /** Prints the photos that Immich has found, or why it was not asked. */
    public void printImmichResults(JsonObject found) {
        List<JsonObject> results = objects(found, "results");
        results.forEach(this::printResult);
        String subject = "\"" + found.getString("subject") + "\"";
        out.say(
                switch (found.getString("state")) {
                    case "off" ->
                        "Smart search is off. With Immich connected, the administrator can turn it on for their own account: "
                                + CommandName.with("immich smart-search on");
                    case "skipped" -> "Immich was not asked: the query has only filters, or no photo passes them.";
                    default ->
                        results.isEmpty()
                                ? "Immich found no photos for " + subject + "."
                                : TextFormat.number(results.size(), "photo") + " from Immich, the closest to " + subject
                                        + " first. Some may not show it.";
                });
        warnIfIndexing(found);
    }

    private void warnIfIndexing(JsonObject response) {
        if (response.getBoolean("indexing", false)) {
            out.say("Indexing is not finished, so results may be missing. See: " + CommandName.with("search --status"));
        }
    }

    private void printResult(JsonObject result) {
        printRecord(result, "snippet");
    }

    private void printRecord(JsonObject result, String excerptField) {
        out.say(join(
                " · ",
                result.getString("date", ""),
                kind(result.getString("kind")),
                result.containsKey("cancelled") ? "cancelled" : "",
                formatAmount(result),
                result.getString("person", ""),
                join(", ", result.getString("town", ""), result.getString("country", ""))));
        highlighted(result.getString("title"), result.getJsonArray("title_highlights", new JsonArray()));
        if (result.getValue("document") instanceof JsonObject document) {
            String number = document.getValue("page") == null ? "" : ", page " + document.getValue("page");
            String id = document.getString("id");
            String ownId = id.equals(result.getString("id")) ? "" : " (ID " + id + ")";
            out.say(INDENT + "In " + document.getString("name") + number + ownId);
        }
        highlighted(result.getString(excerptField), result.getJsonArray("highlights"));
        out.say(INDENT + "ID " + result.getString("id"));
        out.say("");
    }

    private static String formatAmount(JsonObject result) {
        return PaymentAmount.read(result.getJsonObject("payment", new JsonObject())::getValue)
                .map(PaymentAmount::format)
                .or(() -> OrderDetails.read(result.getJsonObject("order", new JsonObject())::getValue)
                        .map(OrderDetails::format))
                .orElse("");
    }

    private static String summary(JsonObject page, int shown) {
        JsonObject kinds = page.getJsonObject("counts").getJsonObject("kinds");
        String counts = kinds.fieldNames().stream()
                .sorted(Comparator.comparingLong(kind -> -kinds.getLong(kind)))
                .map(kind -> kind(kind) + " " + TextFormat.number(kinds.getLong(kind)))
                .collect(Collectors.joining(", "));
        long total = page.getLong("total");
        return (shown < total ? TextFormat.number(shown) + " of " : "") + TextFormat.number(total, "result") + " ("
                + counts + ").";
    }

    private void highlighted(String text, JsonArray ranges) {
        var bold = new BitSet();
        for (Object range : ranges) {
            bold.set(
                    INDENT.length() + ((JsonArray) range).getInteger(0),
                    INDENT.length() + ((JsonArray) range).getInteger(1));
        }
        if (!text.isBlank()) {
            out.say(INDENT + text.replaceAll("\\s", " "), bold);
        }
    }

    /** Prints the whole text of a result. */
    public void record(JsonObject record) {
        Instant time = record.getInstant("time");
        out.say(join(
                " · ",
                time == null ? "" : TIME.format(time.atZone(zone)),
                kind(record.getString("kind")),
                formatAmount(record),
                record.getString("source")));
        if (!record.getString("title").isEmpty()) {
            out.say("Title: " + record.getString("title"));
        }
        record.getJsonArray("people").forEach(person -> out.say("Person: " + person));
        record.getJsonArray("links").forEach(link -> out.say("Link: " + link));
        ("\n" + record.getString("text")).replace("\t", "    ").lines().forEach(out::say);
    }

    /** Prints the progress of indexing. */
    public void status(JsonObject status) {
        JsonObject words = status.getJsonObject("words");
        out.say("Words:    " + progress(words, "indexed", "record"));
        if (words.containsKey("problem")) {
            out.say("          Indexing has stopped: " + words.getString("problem"));
        }
        JsonObject meaning = status.getJsonObject("meaning");
        String languages = describeLanguages(meaning.getJsonArray("languages"));
        out.say("Meaning:  "
                + switch (meaning.getString("state")) {
                    case "on" ->
                        progress(meaning, "embedded", "record") + " (" + meaning.getString("model") + "; " + languages
                                + ")";
                    case "off" -> "off. Turn it on with: " + CommandName.with("search --meaning on");
                    case "disabled" -> "disabled by the setting lake.search.meaning";
                    default -> "unavailable. " + meaning.getString("reason", "");
                });
        if (meaning.getString("state").equals("on") && meaning.containsKey("reason")) {
            out.say("          " + meaning.getString("reason"));
        }
        if (status.getValue("photos") instanceof JsonObject photos) {
            out.say(describePhotos(photos));
        }
    }

    /** Returns the line of the status about search by what photos show, with the time that is left on one core. */
    public static String describePhotos(JsonObject photos) {
        if (!photos.getString("state").equals("on")) {
            return "Photos:   " + photos.getString("state") + ". " + photos.getString("reason");
        }
        long minutes = Math.ceilDiv(60 * photos.getLong("pending"), PhotoModel.PHOTOS_PER_HOUR);
        String left = minutes < 90
                ? TextFormat.number(minutes, "minute")
                : TextFormat.number(Math.round(minutes / 60.0), "hour");
        return "Photos:   " + progress(photos, "embedded", "photo") + (minutes == 0 ? "" : ", about " + left + " left")
                + " (" + photos.getString("model") + ")";
    }

    /** Returns the codes of a few languages, or the number of many. */
    public static String describeLanguages(JsonArray codes) {
        return codes.size() > MAX_LISTED_LANGUAGES
                ? TextFormat.number(codes.size(), "language")
                : codes.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private static String progress(JsonObject part, String done, String noun) {
        long pending = part.getLong("pending");
        return TextFormat.number(part.getLong(done), noun) + " " + done
                + (pending == 0 ? ", up to date" : ", " + TextFormat.number(pending) + " pending");
    }

    private static String kind(String code) {
        return code.replace('_', ' ');
    }

    static String join(String separator, String... parts) {
        return Stream.of(parts).filter(part -> part != null && !part.isEmpty()).collect(Collectors.joining(separator));
    }

    private static List<JsonObject> objects(JsonObject json, String name) {
        return json.getJsonArray(name).stream().map(JsonObject.class::cast).toList();
    }
}
