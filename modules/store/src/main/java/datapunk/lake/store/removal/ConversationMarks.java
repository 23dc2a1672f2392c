package datapunk.lake.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.removal.expansion.Part;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Marks whole conversations, and lists their messages in portions of a limited size. */
record ConversationMarks(Statements statements, int shard) {
    static final List<ObservationKind> KINDS = List.of(ObservationKind.CHAT, ObservationKind.CALL);

    private static final int PORTION = 20_000;

    /** Changes some stored items. */
    interface PartsTask {
        void run(List<Part> parts) throws SQLException;
    }

    /** The last message of the conversation with this ID, if the lake has one. */
    Optional<Part> findLast(UUID conversation) throws SQLException {
        return readBefore(conversation, ItemId.LAST_TIME + 1, 1).stream().findFirst();
    }

    /** Marks both messages and calls, because a later export may have either, and the conversations that it joins. */
    void mark(ItemId entry, Part last, UUID[] readings) throws SQLException {
        Feed feed = Feed.measured(statements
                .queryList("stream_feed", String.class, shard, last.stream().id())
                .getFirst());
        List<UUID> conversations = new ArrayList<>(statements.queryList(
                "conversation_formers", UUID.class, shard, last.stream().id(), entry.item()));
        conversations.add(entry.item());
        for (UUID conversation : conversations) {
            for (ObservationKind kind : KINDS) {
                statements.update(
                        "conversation_mark",
                        Stream.of(feed, kind).id(),
                        entry.text(),
                        kind.code(),
                        shard,
                        conversation,
                        readings);
            }
        }
    }

    /** The conversations that some entries have marked. */
    List<UUID> listMarked(String[] entries) throws SQLException {
        return statements.queryList("conversation_ids", UUID.class, shard, entries);
    }

    /**
     * Forgets the names of the conversations that lose their last messages with some entries, and the links to them.
     * The entries must be marked as deleted, and their messages still stored.
     */
    void forgetEmptied(String[] entries) throws SQLException {
        List<UUID> emptied = statements.queryList("conversations_emptied", UUID.class, shard, entries);
        for (UUID conversation : emptied) {
            statements.update("conversation_links", shard, conversation);
        }
        if (!emptied.isEmpty()) {
            statements.update("conversations_unname", shard, emptied.toArray(UUID[]::new));
        }
    }

    /** Passes all stored messages and calls of these conversations to the task. */
    void forEachPortion(Collection<UUID> conversations, PartsTask task) throws SQLException {
        for (UUID conversation : conversations) {
            List<Part> parts = readBefore(conversation, ItemId.LAST_TIME + 1, PORTION);
            while (!parts.isEmpty()) {
                task.run(parts);
                parts = readBefore(conversation, parts.getLast().time(), PORTION);
            }
        }
    }

    private List<Part> readBefore(UUID conversation, long time, int limit) throws SQLException {
        return Part.read(statements, "conversation_parts", shard, conversation, time, limit, limit);
    }
}
