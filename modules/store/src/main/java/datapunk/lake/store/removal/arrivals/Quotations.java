package datapunk.lake.store.removal.arrivals;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.MapLinks;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.ItemRedaction;
import datapunk.lake.store.day.Stream;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Takes the text of deleted messages out of the replies that quote them. Only Google Chat copies that text; the other
 * services refer to a message by its ID.
 *
 * <p>A quotation does not name its message, so the mark of a deleted message keeps a 32-bit checksum of its conversation
 * and of the beginning of each version of its text. If "At noon" was edited to "At one" and then deleted, the replies in
 * that conversation which quote either text lose the quotation, also in later imports.
 */
public record Quotations(Connection connection, int shard) {
    private static final Feed FEED = Feed.measured("google.chat");
    private static final Stream STREAM = Stream.of(FEED, ObservationKind.CHAT);
    private static final String QUOTED = "quotedText";
    private static final int COMPARED_LENGTH = 60;

    /** Notes the texts of entries that are marked as deleted but still stored, and returns their conversations. */
    public Set<UUID> noteStored(String[] entries) throws SQLException {
        Set<UUID> conversations = new HashSet<>();
        statements().query("quoted_messages", shard, STREAM.id(), entries).forEach(row -> {
            UUID conversation = row.getObject(2, UUID.class);
            conversations.add(conversation);
            note(row.getObject(1, UUID.class), conversation, row.getString(3), row.getString(4));
        });
        return conversations;
    }

    /** Clears the stored replies of some conversations, and returns their readings. The caller has locked the stream. */
    public Set<UUID> clearStored(Set<UUID> conversations, ChangeBuilder change) throws SQLException {
        if (conversations.isEmpty()) {
            return Set.of();
        }
        Set<Integer> deleted = readMarks().checksums();
        var replies = statements()
                .query("quoting_messages", shard, STREAM.id(), statements().uuids(conversations));
        return new ItemRedaction(connection, shard, STREAM, change)
                .run(replies, FEED, reply -> clear(reply, deleted))
                .readings();
    }

    /** Clears the wanted records of an import. The reported ones include the deleted messages, in any version. */
    public Observations clearReported(UUID reading, Observations reported, Observations wanted) throws SQLException {
        if (reported.items().stream().noneMatch(item -> item.feed().equals(FEED))) {
            return wanted;
        }
        Marks marks = readMarks();
        if (marks.messages().isEmpty()) {
            return wanted;
        }
        for (Item item : reported.items()) {
            if (marks.messages().contains(item.id()) && item.parent().isPresent()) {
                marks.checksums()
                        .addAll(note(
                                item.id(), item.parent().get(), item.texts().body(), item.attributes()));
            }
        }
        List<Item> cleared = wanted.items().stream()
                .map(item -> clear(item, marks.checksums()).orElse(item))
                .toList();
        if (!cleared.equals(wanted.items())) {
            new DeletedItems(connection, shard).note(Map.of(reading, 0L));
        }
        return new Observations(wanted.fixes(), wanted.measurements(), cleared);
    }

    private record Marks(Set<UUID> messages, Set<Integer> checksums) {}

    private Marks readMarks() throws SQLException {
        var marks = new Marks(new HashSet<>(), new HashSet<>());
        statements().query("quotations", shard, STREAM.id()).forEach(row -> {
            marks.messages().add(row.getObject(1, UUID.class));
            marks.checksums().addAll(List.of((Integer[]) row.getArray(2).getArray()));
        });
        return marks;
    }

    private Set<Integer> note(UUID message, UUID conversation, String text, String attributes) throws SQLException {
        Set<Integer> checksums = new HashSet<>();
        checksums.add(computeChecksum(conversation, text));
        if (new JsonObject(attributes).getValue("earlierTexts") instanceof String earlier) {
            // The versions are joined by line breaks, so any run of lines may be one.
            List<String> lines = earlier.lines().filter(line -> !line.isBlank()).toList();
            for (int first = 0; first < lines.size(); first++) {
                var version = new StringBuilder();
                for (int line = first; line < lines.size() && version.length() < COMPARED_LENGTH; line++) {
                    version.append(normalise(lines.get(line)));
                    checksums.add(computeChecksum(conversation, version.toString()));
                }
            }
        }
        statements().update("quotations_note", checksums.toArray(Integer[]::new), shard, STREAM.id(), message);
        return checksums;
    }

    private static Optional<Item> clear(Item reply, Set<Integer> deleted) {
        if (reply.parent().isEmpty() || !reply.attributes().contains(QUOTED)) {
            return Optional.empty();
        }
        var attributes = new JsonObject(reply.attributes());
        if (!(attributes.remove(QUOTED) instanceof String text)
                || !deleted.contains(computeChecksum(reply.parent().get(), text))) {
            return Optional.empty();
        }
        UUID payload = new Sha256().add(reply.payload() + " without quotation").id();
        return Optional.of(new Item(
                reply.id(),
                payload,
                reply.feed(),
                reply.kind(),
                reply.span(),
                reply.shape(),
                reply.texts(),
                attributes.encode(),
                reply.parent(),
                reply.position()));
    }

    private static int computeChecksum(UUID conversation, String text) {
        String plain = normalise(text);
        String beginning = plain.substring(0, Math.min(plain.length(), COMPARED_LENGTH));
        return (int) new Sha256().add(conversation + beginning).id().getLeastSignificantBits();
    }

    /** The reader stores quotations without map links. */
    private static String normalise(String text) {
        return MapLinks.remove(text).replaceAll("\\s", "");
    }

    private Statements statements() {
        return new Statements(connection, Quotations.class);
    }
}
