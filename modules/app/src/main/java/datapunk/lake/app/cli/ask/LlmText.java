package datapunk.lake.app.cli.ask;

import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes the language model, what it may read, and what must be done before it can be asked. */
final class LlmText {
    private LlmText() {}

    /** Returns the model's name and address. */
    static String identify(JsonObject model) {
        return model.getString("model") + " at " + model.getString("url");
    }

    static List<String> describeStatus(JsonObject status) {
        List<String> lines = new ArrayList<>();
        if (status.getValue("model") instanceof JsonObject model) {
            String kinds =
                    status.getJsonArray("kinds").stream().map(String::valueOf).collect(Collectors.joining(", "));
            lines.add("Model:    " + model.getString("model"));
            lines.add("Address:  " + model.getString("url") + ", " + describeLocation(model));
            lines.add("Context:  " + TextFormat.number(model.getLong("contextTokens"), "token"));
            lines.add("API key:  " + model.getString("key"));
            lines.add("May read: " + (kinds.isEmpty() ? "nothing" : kinds));
        }
        describeObstacle(status).ifPresent(lines::add);
        return lines;
    }

    /** Returns why the account cannot ask, with the command that helps. */
    static Optional<String> describeObstacle(JsonObject status) {
        if (!(status.getValue("model") instanceof JsonObject model)) {
            return Optional.of(describeMissingModel());
        }
        if (model.getString("key").equals("missing")) {
            return Optional.of("The saved API key cannot be decrypted. The administrator can enter it again with: "
                    + suggestToAdministrator("llm set URL --model NAME --with-key"));
        }
        if (!status.getJsonArray("kinds").isEmpty()) {
            return Optional.empty();
        }
        String reason = status.getBoolean("consentExpired")
                ? "The language model has changed since you consented."
                : "You have not allowed the language model to read anything.";
        return Optional.of(reason + " To choose what it may read, run: " + CommandName.with("llm allow --kinds KINDS"));
    }

    static String describeMissingModel() {
        return "This lake has no language model. The administrator can name one with: "
                + suggestToAdministrator("llm set URL --model NAME");
    }

    /** Returns what a question sends, and where. */
    static List<String> describeDisclosure(JsonObject model, List<String> kinds) {
        List<String> lines = new ArrayList<>(List.of(
                "Each time you ask, the lake sends the following to " + identify(model) + ", " + describeLocation(model)
                        + ":",
                "  - your question and earlier turns, today's date and your time zone",
                "  - these kinds of data with their first and last dates: " + String.join(", ", kinds),
                "  - whatever the model looks up in these kinds, including other people's names and words:"));
        kinds.stream()
                .flatMap(kind -> KindGroup.of(kind).stream())
                .forEach(kind -> lines.add("      " + kind.code() + ": " + describeContents(kind)));
        lines.add("Text is not redacted, so an email can reveal places or health, for example.");
        lines.add(
                model.getString("location").equals("internet")
                        ? "The operator of that server can read and keep all of this."
                        : "That server may pass it on, as Ollama does with its cloud models.");
        lines.add("The lake stores no conversations. Its audit log names each tool that the model calls.");
        return lines;
    }

    private static String describeContents(KindGroup kind) {
        return switch (kind) {
            case PLACES -> "places, addresses, homes, trips, check-ins, time zones and shared locations";
            case HEALTH -> "steps, heart rate, weight, sleep, workouts and other measurements";
            case PHOTOS -> "names, captions, albums, people, subjects and text in screenshots, but no pictures";
            case MAIL -> "emails with their attachments and addresses, also spam, and comments";
            case CHATS -> "messages, calls, numbers, and the documents and contacts sent in chats";
            case POSTS -> "your posts";
            case APPOINTMENTS -> "appointments and tasks with their venues and participants";
            case CONTACTS -> "names, numbers, addresses, birthdays and notes";
            case WEB -> "pages, searches, what you watched and listened to, and your use of apps";
            case DOCUMENTS -> "your diary, your notes, imported notes and the text of your files";
            case DEVICES -> "settings, apps, battery levels, smart-home states and sign-ins with IP addresses";
            case MONEY -> "payments, purchases, and the bank statements within the other kinds";
            case BOOKINGS -> "flights, trains, hotels and tickets with addresses, prices and references";
        };
    }

    /** Returns a command without the {@code --account} of the running one, which would make it fail. */
    private static String suggestToAdministrator(String command) {
        return ScopedValue.where(CommandName.COMPLETION, hint -> hint).call(() -> CommandName.with(command));
    }

    private static String describeLocation(JsonObject model) {
        return switch (model.getString("location")) {
            case "machine" -> "on the lake's own computer";
            case "network" -> "in a private network";
            default -> "on the internet";
        };
    }
}
