package datapunk.lake.store.removal.arrivals;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Observations;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Texts;
import datapunk.lake.model.hash.AttributeId;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.ItemRedaction;
import datapunk.lake.store.day.ItemVersions;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.Stream;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Takes the names of deleted files out of the notes, posts and messages that they were attached to, also in later imports.
 * Such an item then says only that it had a file of some type.
 *
 * <p>The mark of the file keeps how these items have referred to it: by its ID, or by a hash of its folder and name.
 */
public record AttachmentNames(Connection connection, int shard) {
    private static final String ATTACHMENTS = "attachments";
    private static final List<String> ID_FIELDS = List.of("media", "document", "message");

    /** Notes the references to a file that is marked as deleted. */
    public void note(UUID file, Set<UUID> names) throws SQLException {
        statements().update("names_note", names.toArray(UUID[]::new), shard, file);
    }

    /** Clears some stored items of a stream, and returns their readings. */
    public Set<UUID> clearStored(long streamId, List<ItemId> items, ChangeBuilder change) throws SQLException {
        Set<UUID> deleted = readNames();
        List<String> named =
                statements().query("stream_names", shard, streamId).texts().getFirst();
        Stream stream = Stream.of(streamId, named.get(0), named.get(1));
        Locks.streams(connection, shard, List.of(streamId));
        var stored = statements()
                .query(
                        "naming_items",
                        items.stream().map(ItemId::item).toArray(UUID[]::new),
                        items.stream().mapToLong(ItemId::time).toArray(),
                        shard,
                        streamId);
        Set<UUID> readings = new ItemRedaction(connection, shard, stream, change)
                .run(stored, Feed.measured(named.get(1)), item -> clear(item, deleted))
                .readings();
        new ItemVersions(connection, shard, change).chooseAgain(stream);
        return readings;
    }

    /** Clears the wanted records of an import. */
    public Observations clearReported(Observations wanted) throws SQLException {
        Set<UUID> deleted = wanted.items().stream().anyMatch(AttachmentNames::mayNameFiles) ? readNames() : Set.of();
        return deleted.isEmpty()
                ? wanted
                : new Observations(
                        wanted.fixes(),
                        wanted.measurements(),
                        wanted.items().stream()
                                .map(item -> clear(item, deleted).orElse(item))
                                .toList());
    }

    /** Lists how an item refers to its files. Keep has only their names. */
    static List<UUID> list(Item item) {
        if (item.feed().name().equals("google.keep")) {
            return item.texts().media().stream()
                    .map(name -> identify(JsonObject.of("folder", "/keep", "name", name)))
                    .toList();
        }
        if (!mayNameFiles(item)
                || !(new JsonObject(item.attributes()).getValue(ATTACHMENTS) instanceof JsonArray files)) {
            return List.of();
        }
        return files.stream()
                .filter(value -> value instanceof JsonObject file && file.containsKey("name"))
                .map(file -> identify((JsonObject) file))
                .toList();
    }

    private Set<UUID> readNames() throws SQLException {
        return Set.copyOf(statements().queryList("names", UUID.class, shard));
    }

    private static boolean mayNameFiles(Item item) {
        return item.kind() != ObservationKind.MESSAGE && item.attributes().contains('"' + ATTACHMENTS + '"');
    }

    /** The new payload does not depend on the order in which the files were deleted. */
    private static Optional<Item> clear(Item item, Set<UUID> deleted) {
        var attributes = mayNameFiles(item) ? new JsonObject(item.attributes()) : new JsonObject();
        if (!(attributes.getValue(ATTACHMENTS) instanceof JsonArray files)) {
            return Optional.empty();
        }
        UUID payload = item.payload();
        Set<String> names = new HashSet<>();
        for (int i = 0; i < files.size(); i++) {
            if (files.getValue(i) instanceof JsonObject file && deleted.contains(identify(file))) {
                names.add(file.getString("name", ""));
                files.set(i, JsonObject.of("type", file.getString("type", "file")));
                payload = new UUID(payload.getMostSignificantBits(), payload.getLeastSignificantBits() + i + 1);
            }
        }
        Texts texts = item.texts();
        List<String> paths = texts.media().stream()
                .filter(path -> !names.contains(path.substring(path.lastIndexOf('/') + 1)))
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new Item(
                        item.id(),
                        payload,
                        item.feed(),
                        item.kind(),
                        item.span(),
                        item.shape(),
                        new Texts(texts.title(), texts.body(), texts.people(), texts.links(), paths),
                        attributes.encode(),
                        item.parent(),
                        item.position()));
    }

    /** Returns the file's ID, or else what the SQL function {@code attachment_key} does. */
    private static UUID identify(JsonObject file) {
        for (String field : ID_FIELDS) {
            if (file.getValue(field) instanceof String id && id.matches(AttributeId.GROUP)) {
                return AttributeId.parse(id);
            }
        }
        String path = Objects.toString(file.getValue("folder"), "") + "/" + file.getValue("name");
        try {
            var hash = ByteBuffer.wrap(MessageDigest.getInstance("MD5").digest(path.getBytes(StandardCharsets.UTF_8)));
            return new UUID(hash.getLong(), hash.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java platform has MD5.", e);
        }
    }

    private Statements statements() {
        return new Statements(connection, AttachmentNames.class);
    }
}
