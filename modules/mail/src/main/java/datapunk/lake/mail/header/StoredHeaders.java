package datapunk.lake.mail.header;

import datapunk.lake.formats.mail.MimeMessage;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The headers in the attributes of an email's item, where each name is spelled as the sender wrote it. */
public record StoredHeaders(JsonObject attributes) {
    /** All values of a header. */
    public List<String> all(String name) {
        return attributes.stream()
                .filter(field -> field.getKey().equalsIgnoreCase(name))
                .flatMap(field ->
                        field.getValue() instanceof JsonArray list ? list.stream() : Stream.of(field.getValue()))
                .map(String::valueOf)
                .toList();
    }

    /** The first value of a header, or empty. */
    public String first(String name) {
        return all(name).stream().findFirst().orElse("");
    }

    /** The {@code Message-ID}, or empty. */
    public String messageId() {
        return first("Message-ID");
    }

    /** The people in a header such as {@code To}. */
    public List<Mailbox> people(String name) {
        return all(name).stream()
                .flatMap(value -> MimeMessage.people(value).stream())
                .map(Mailbox::parse)
                .distinct()
                .toList();
    }

    /** Gmail's labels. The import splits them at every comma, so a quoted label is joined again here. */
    public List<String> labels() {
        List<String> labels = new ArrayList<>();
        String open = "";
        for (String piece : all("X-Gmail-Labels")) {
            String label = open + piece;
            boolean isQuoted = label.startsWith("\"");
            boolean isClosed = label.length() > 1 && label.endsWith("\"");
            open = isQuoted && !isClosed ? label + ", " : "";
            if (open.isEmpty()) {
                labels.add(isQuoted ? label.substring(1, label.length() - 1) : label);
            }
        }
        labels.add(open.replaceFirst(", $", ""));
        return labels.stream()
                .map(String::strip)
                .filter(label -> !label.isEmpty())
                .distinct()
                .toList();
    }

    /** The name, type and size of each attachment. */
    public List<JsonObject> attachments() {
        return attributes.getValue("attachments") instanceof JsonArray list
                ? list.stream()
                        .filter(JsonObject.class::isInstance)
                        .map(JsonObject.class::cast)
                        .toList()
                : List.of();
    }
}
