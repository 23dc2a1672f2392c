package datapunk.lake.app.cli.items;

import datapunk.lake.app.output.AffectedFileText;
import datapunk.lake.app.output.AttachmentsText;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The replies about hidden and deleted items as lines of text. */
final class ItemsText {
    private static final int TITLE_WIDTH = 60;

    private ItemsText() {}

    static List<String> list(JsonObject page, int offset) {
        List<String> lines = new ArrayList<>(objects(page, "items")
                .map(item -> item.getString("id")
                        + (item.getBoolean("deleted")
                                ? "  deleted  "
                                : item.getBoolean("trashed") ? "  trashed  " : "  hidden   ")
                        + describe(item))
                .toList());
        long next = (long) offset + lines.size();
        if (next < page.getLong("total")) {
            lines.add("More: " + CommandName.with("items list --offset " + next));
        }
        page.getJsonObject("trash")
                .forEach(kind -> lines.add("To show all " + kind.getValue() + " of the kind " + kind.getKey()
                        + " that their sources have in the trash: "
                        + CommandName.with("items untrash " + kind.getKey())));
        return page.getLong("total") == 0 ? List.of("No items are hidden or deleted.") : lines;
    }

    static List<String> hidden(JsonObject reply) {
        List<String> lines = new ArrayList<>(objects(reply, "items")
                .map(item -> (item.getBoolean("deleted") ? "Already deleted: " : "Hidden: ") + describe(item))
                .toList());
        describeAlong(reply, "Also hidden").forEach(lines::add);
        describeCopies(reply, "Also hidden").forEach(lines::add);
        lines.add("To undo: " + CommandName.with("items restore ID"));
        return lines;
    }

    static List<String> restored(JsonObject reply) {
        return objects(reply, "items")
                .map(item -> (item.getBoolean("deleted") ? "Import its file again to add it: " : "Restored: ")
                        + describe(item))
                .toList();
    }

    static List<String> deleted(JsonObject reply, boolean done) {
        Stream<String> items =
                objects(reply, "items").map(item -> (done ? "Deleted: " : "Will be deleted: ") + describe(item));
        Stream<String> files = objects(reply, "files").flatMap(file -> AffectedFileText.describe(file, done).stream());
        List<String> attachments = done
                ? AttachmentsText.describeKept(reply, adviseOnKept(reply))
                : AttachmentsText.describeKept(reply, "To delete them too, leave out --no-attachments.");
        String also = done ? "Also deleted" : "Will also be deleted";
        return Stream.of(items, describeAlong(reply, also), describeCopies(reply, also), attachments.stream(), files)
                .flatMap(lines -> lines)
                .toList();
    }

    /** Counts the attachments, bookings and other items that go with the named ones. */
    private static Stream<String> describeAlong(JsonObject reply, String removal) {
        return reply.getJsonObject("along").stream()
                .map(kind -> removal + ": " + TextFormat.number(((Number) kind.getValue()).longValue(), "item")
                        + " of the kind " + kind.getKey() + ".");
    }

    private static Stream<String> describeCopies(JsonObject reply, String removal) {
        return objects(reply, "copies").map(copy -> {
            String name = TextFormat.line(copy.getString("name"), TITLE_WIDTH);
            if (copy.getBoolean("removed")) {
                return removal + ": the identical copy " + name;
            }
            String email = copy.getString("email");
            return "An identical copy stays: " + name
                    + (email == null ? "" : ", attached to the email \"" + TextFormat.line(email, TITLE_WIDTH) + "\"");
        });
    }

    /** A deleted message no longer names its files, but a conversation does. */
    private static String adviseOnKept(JsonObject reply) {
        JsonArray kept = reply.getJsonObject("attachments", JsonObject.of()).getJsonArray("keptIds", JsonArray.of());
        return objects(reply, "items").allMatch(item -> item.getBoolean("conversation", false))
                ? "To delete them, repeat the command without --no-attachments."
                : "To delete them: "
                        + CommandName.with("items delete -- "
                                + kept.stream().map(String::valueOf).collect(Collectors.joining(" ")));
    }

    private static String describe(JsonObject item) {
        String time = item.getString("time");
        return Stream.of(
                        item.getBoolean("conversation", false)
                                ? "conversation"
                                : item.getString("kind").replace('_', ' '),
                        time == null ? "" : time.substring(0, time.indexOf('T')),
                        TextFormat.line(item.getString("title"), TITLE_WIDTH))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static Stream<JsonObject> objects(JsonObject reply, String name) {
        return reply.getJsonArray(name, JsonArray.of()).stream().map(JsonObject.class::cast);
    }
}
