package datapunk.lake.formats.telegram;

import datapunk.lake.formats.json.JsonTree;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of a message. Polls, places, contacts and service messages have none, so theirs is made of their fields. */
final class MessageText {
    private static final Map<String, String> ACTIONS = Map.ofEntries(
            Map.entry("create_group", "created the group"),
            Map.entry("create_channel", "created the channel"),
            Map.entry("edit_group_title", "renamed the group to"),
            Map.entry("edit_group_photo", "changed the group photo"),
            Map.entry("delete_group_photo", "removed the group photo"),
            Map.entry("invite_members", "added"),
            Map.entry("remove_members", "removed"),
            Map.entry("join_group_by_link", "joined by a link"),
            Map.entry("join_group_by_request", "joined the group"),
            Map.entry("migrate_to_supergroup", "converted the group to a supergroup"),
            Map.entry("migrate_from_group", "was converted from the group"),
            Map.entry("pin_message", "pinned a message"),
            Map.entry("clear_history", "cleared the history"),
            Map.entry("take_screenshot", "took a screenshot"),
            Map.entry("suggest_profile_photo", "suggested a profile photo"),
            Map.entry("joined_telegram", "joined Telegram"));

    private MessageText() {}

    static String of(JsonTree message) {
        String text = joined(message.get("text"));
        if (!text.isEmpty()) {
            return text;
        }
        JsonTree contact = message.get("contact_information");
        JsonTree poll = message.firstOf("poll", "todo_list");
        Stream<JsonTree> fields = Stream.of(
                poll.firstOf("question", "title"),
                message.get("place_name"),
                message.get("address"),
                contact.get("first_name"),
                contact.get("last_name"),
                contact.get("phone_number"));
        return Stream.concat(fields, poll.get("answers").items().stream().map(answer -> answer.get("text")))
                .map(MessageText::joined)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(contact.isPresent() ? " " : "\n"));
    }

    /** A text is a string, or an array of strings and formatted pieces. */
    private static String joined(JsonTree text) {
        if (text.items().isEmpty()) {
            return text.text().orElse("");
        }
        var joined = new StringBuilder();
        text.items()
                .forEach(piece ->
                        joined.append(piece.text().or(piece.get("text")::text).orElse("")));
        return joined.toString();
    }

    /** A sentence for a service message. */
    static String ofAction(JsonTree message) {
        String information = joined(message.get("information_text"));
        if (!information.isEmpty()) {
            return information;
        }
        String action = message.get("action").text().orElse("");
        String actor = message.get("actor").text().orElse("");
        String members = message.get("members").items().stream()
                .flatMap(member -> member.text().stream())
                .collect(Collectors.joining(", "));
        String object =
                message.get("title").text().map(title -> "“" + title + "”").orElse(members);
        boolean hasLeft = action.equals("remove_members") && members.equals(actor);
        String words = hasLeft
                ? "left"
                : ACTIONS.getOrDefault(action, action.isEmpty() ? "" : "(" + action.replace('_', ' ') + ")") + " "
                        + object;
        return (actor + " " + words).strip();
    }
}
