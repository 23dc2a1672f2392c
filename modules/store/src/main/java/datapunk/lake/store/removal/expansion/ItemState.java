package datapunk.lake.store.removal.expansion;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.pg.Statements;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What has become of a stored item.
 *
 * @param isCurrent whether no newer version has replaced it
 * @param entry the one with which it is marked. A message that is hidden with its whole conversation has none.
 * @param isAttached whether it is marked as an attachment of that entry
 */
public record ItemState(boolean isCurrent, boolean isHidden, Optional<ItemId> entry, boolean isAttached) {
    static Map<Part, ItemState> read(Statements statements, int shard, List<Part> parts) throws SQLException {
        Map<Part, ItemState> states = new HashMap<>();
        statements
                .query("states", shard, Part.listStreams(parts), Part.listIds(parts), Part.listTimes(parts))
                .forEach(row -> states.put(
                        parts.get(states.size()),
                        new ItemState(
                                row.getBoolean(1),
                                row.getBoolean(2),
                                Optional.ofNullable(row.getString(3)).flatMap(ItemId::parse),
                                row.getBoolean(4))));
        return states;
    }
}
