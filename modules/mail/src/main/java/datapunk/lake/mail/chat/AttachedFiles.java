package datapunk.lake.mail.chat;

import datapunk.lake.formats.Content;
import datapunk.lake.mail.chat.ChatMessage.Attachment;
import datapunk.lake.mail.query.StoredEmail;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the imported photo, video, sound or document that an attachment names. */
final class AttachedFiles {
    private AttachedFiles() {}

    /** Finds the field {@code file} or {@code document} for each attachment that has one. Blocks. */
    static Map<Attachment, JsonObject> find(
            Queries queries, Owner owner, UUID conversation, List<ChatMessage> messages) {
        List<Attachment> named = messages.stream()
                .flatMap(message -> message.attachments().stream())
                .filter(attachment -> attachment.name() != null)
                .distinct()
                .toList();
        if (named.isEmpty()) {
            return Map.of();
        }
        Map<Attachment, JsonObject> fields = new HashMap<>();
        List<Attachment> inFolders =
                named.stream().filter(one -> one.folder() != null).toList();
        var media = queries.list(
                "files",
                row -> row,
                owner.shard(),
                texts(inFolders, Attachment::folder),
                texts(inFolders, Attachment::name));
        choose(inFolders, media.await()).forEach((one, row) -> fields.put(one, JsonObject.of("file", describe(row))));
        List<Attachment> others =
                named.stream().filter(one -> !fields.containsKey(one)).toList();
        if (!others.isEmpty()) {
            var names = new JsonArray(others.stream()
                    .map(one -> one.json().put("folder", one.folder()))
                    .toList());
            var documents = queries.list("documents", row -> row, owner.shard(), conversation, names);
            choose(others, documents.await())
                    .forEach((one, row) -> fields.put(
                            one, JsonObject.of("document", StoredEmail.idOf(row).text())));
        }
        return Collections.unmodifiableMap(fields);
    }

    /** Where several files have the name, the size must decide. */
    private static Map<Attachment, Row> choose(List<Attachment> named, List<Row> found) {
        Map<Attachment, List<Row>> candidates =
                found.stream().collect(Collectors.groupingBy(row -> named.get(row.getInteger(2))));
        Map<Attachment, Row> files = new HashMap<>();
        candidates.forEach((attachment, rows) -> {
            List<Row> matching = rows.stream()
                    .filter(row -> rows.size() == 1
                            || Objects.equals(
                                    Attachment.of(row.getJsonObject(3)).bytes(), attachment.bytes()))
                    .toList();
            if (matching.size() == 1) {
                files.put(attachment, matching.getFirst());
            }
        });
        return files;
    }

    private static String[] texts(List<Attachment> attachments, Function<Attachment, @Nullable String> field) {
        return attachments.stream()
                .map(one -> Content.alike(Objects.requireNonNull(field.apply(one))))
                .toArray(String[]::new);
    }

    private static JsonObject describe(Row file) {
        JsonObject attributes = file.getJsonObject(3);
        boolean isRotated = attributes.containsKey("rotated");
        return new JsonObject()
                .put("id", StoredEmail.idOf(file).text())
                .put("type", attributes.getValue("type"))
                .put("width", attributes.getValue(isRotated ? "height" : "width"))
                .put("height", attributes.getValue(isRotated ? "width" : "height"));
    }
}
