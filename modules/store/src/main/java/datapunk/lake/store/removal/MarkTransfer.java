package datapunk.lake.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.MarkApi;
import datapunk.lake.bus.store.removal.MarkApi.ContentRead;
import datapunk.lake.bus.store.removal.MarkApi.Match;
import datapunk.lake.bus.store.removal.MarkApi.Relation;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.PositionRedactor;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.removal.expansion.Part;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Writes the marks of {@link MarkApi#TRANSFER}. */
record MarkTransfer(Statements statements, int shard, MarkApi.Transfer asked) {
    /** Returns the items whose marks may have changed. */
    List<Part> run() throws SQLException {
        List<Part> changed = new ArrayList<>();
        for (Match match : asked.matches()) {
            Part part = Part.of(match.item());
            switch (match.relation()) {
                case SAME_ITEM -> mark(match, part);
                case SAME_CONVERSATION -> markConversation(match);
                case OTHER_ITEM ->
                    statements.update(
                            "spare",
                            listPayloads(match.item()),
                            shard,
                            match.entry().text(),
                            part.id(),
                            part.stream().id(),
                            part.time());
            }
            changed.add(part);
        }
        for (ItemId entry : asked.ambiguous()) {
            statements.update("rename_entry", new ItemId(entry.time(), UUID.randomUUID()).text(), shard, entry.text());
        }
        return changed;
    }

    /** A conversation that the lake already has stays, because the user may have removed the other as its duplicate. */
    private void markConversation(Match match) throws SQLException {
        UUID parent = match.item().parent().orElseThrow();
        if (new ConversationMarks(statements, shard).findLast(parent).isEmpty()) {
            for (ObservationKind kind : ConversationMarks.KINDS) {
                mark(match, new Part(Stream.of(match.item().feed(), kind), Long.MIN_VALUE, parent, Span.TIMELESS));
            }
        }
    }

    private void mark(Match match, Part part) throws SQLException {
        ContentRead read = asked.read();
        statements.update(
                "transfer",
                shard,
                match.entry().text(),
                part.id(),
                part.stream().id(),
                part.time(),
                part.stream().kind().code(),
                match.relation() == Relation.SAME_CONVERSATION,
                listPayloads(match.item()),
                MarkCandidates.encodeOptions(read),
                read.format(),
                read.content());
    }

    /** An item gets another payload if its period is deleted. */
    private static UUID[] listPayloads(Item item) {
        return new UUID[] {
            item.payload(), PositionRedactor.redact(item).orElse(item).payload()
        };
    }
}
