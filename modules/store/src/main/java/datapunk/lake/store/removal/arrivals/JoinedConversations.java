package datapunk.lake.store.removal.arrivals;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.model.FormerConversation;
import datapunk.lake.model.Item;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.Stream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Keeps two conversations apart that a reader has joined, if the user has hidden or deleted one of them by itself.
 *
 * <p>Joining them would either bring the removed messages back or remove those that the user has kept. For example, if
 * the SMS half of a group was deleted while it was a conversation of its own, the messages of the RCS half return to
 * their {@link FormerConversation} and stay. Removing a joined conversation marks all its parts, so they stay joined.
 */
public record JoinedConversations(Connection connection, int shard) {
    private record Join(long stream, UUID former, UUID joined) {}

    /** Returns the observations with such messages in their former conversations. Call it before marks are applied. */
    public Observations separate(Observations observations) throws SQLException {
        List<Join> joins = observations.items().stream()
                .flatMap(item -> findJoin(item).stream())
                .distinct()
                .toList();
        var statements = new Statements(connection, JoinedConversations.class);
        Set<Join> refused = new HashSet<>();
        for (Join join : joins) {
            if (statements.returnsRow("conversations_apart", shard, join.stream(), join.former(), join.joined())) {
                refused.add(join);
            }
        }
        if (refused.isEmpty()) {
            return observations;
        }
        List<Item> items = observations.items().stream()
                .map(item -> findJoin(item)
                        .filter(refused::contains)
                        .map(join -> move(item, join.former()))
                        .orElse(item))
                .toList();
        return new Observations(observations.fixes(), observations.measurements(), items);
    }

    private static Optional<Join> findJoin(Item item) {
        return item.parent()
                .filter(_ -> item.kind().isInConversation())
                .flatMap(parent -> FormerConversation.find(item.attributes())
                        .map(former ->
                                new Join(Stream.of(item.feed(), item.kind()).id(), former.id(), parent)));
    }

    /** The payload covers the conversation, so it changes too. */
    private static Item move(Item item, UUID conversation) {
        return new Item(
                item.id(),
                new Sha256().add(item.payload() + " " + conversation).id(),
                item.feed(),
                item.kind(),
                item.span(),
                item.shape(),
                item.texts(),
                item.attributes(),
                Optional.of(conversation),
                item.position());
    }
}
