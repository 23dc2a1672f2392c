package datapunk.lake.store.removal.trash;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.gallery.StoredPhotos;
import datapunk.lake.store.query.entry.PhotoTrash;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the entries that the newest exports have in their trash, hidden or not. It changes nothing. */
public record TrashedItems(Connection connection, int shard) {
    /** The kinds for which any source has a trash. */
    public static final Set<ObservationKind> KINDS = Set.of(
            ObservationKind.MEDIA,
            ObservationKind.NOTE,
            ObservationKind.MESSAGE,
            ObservationKind.CHAT,
            ObservationKind.DOCUMENT);

    /** Lists the kinds whose trash an import may have changed. */
    public Set<ObservationKind> listKinds(UUID importId) throws SQLException {
        String[] codes = Stream.concat(KINDS.stream(), Stream.of(ObservationKind.MEMORY))
                .map(ObservationKind::code)
                .toArray(String[]::new);
        return statements().queryList("import_kinds", String.class, shard, importId, codes).stream()
                .map(code -> ObservationKind.of(code).orElseThrow())
                // The list of hidden photos is stored like an album.
                .map(kind -> kind == ObservationKind.MEMORY ? ObservationKind.MEDIA : kind)
                .collect(Collectors.toSet());
    }

    /** Finds the entries of a kind, each with its items. */
    public Map<ItemId, List<ItemId>> find(ObservationKind kind) throws SQLException {
        List<PhotoTrash.Flag> flags = new ArrayList<>(
                statements().query("trashed", shard, kind.code()).list(TrashedItems::readFlag));
        Map<ItemId, List<ItemId>> entries = new LinkedHashMap<>();
        if (kind == ObservationKind.MEDIA) {
            flags.addAll(statements().query("listed", shard).list(TrashedItems::readFlag));
            StoredPhotos.findTrashed(connection, shard, flags).forEach(photo -> entries.put(photo.getFirst(), photo));
        } else {
            flags.forEach(flag -> entries.put(flag.item(), List.of(flag.item())));
        }
        return entries;
    }

    private static PhotoTrash.Flag readFlag(ResultSet row) throws SQLException {
        return new PhotoTrash.Flag(readId(row), row.getString(3));
    }

    private static ItemId readId(ResultSet row) throws SQLException {
        long millis = row.getLong(1);
        return new ItemId(millis == Long.MIN_VALUE ? ItemId.NO_TIME : millis, row.getObject(2, UUID.class));
    }

    /** Leaves out the entries of which the user has taken any item out of the trash. */
    public Map<ItemId, List<ItemId>> omitUntrashed(Map<ItemId, List<ItemId>> entries) throws SQLException {
        Set<ItemId> untrashed = filter("untrashed", entries);
        Map<ItemId, List<ItemId>> rest = new LinkedHashMap<>(entries);
        rest.values().removeIf(items -> items.stream().anyMatch(untrashed::contains));
        return rest;
    }

    /** Lists the entries whose items are all marked. */
    public Set<ItemId> listMarked(Map<ItemId, List<ItemId>> entries) throws SQLException {
        Set<ItemId> marked = filter("marked", entries);
        return entries.entrySet().stream()
                .filter(entry -> marked.containsAll(entry.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private Set<ItemId> filter(String query, Map<ItemId, List<ItemId>> entries) throws SQLException {
        List<ItemId> items = entries.values().stream().flatMap(List::stream).toList();
        return Set.copyOf(statements()
                .query(
                        query,
                        items.stream().map(ItemId::item).toArray(UUID[]::new),
                        items.stream()
                                .mapToLong(item -> item.hasTime() ? item.time() : Long.MIN_VALUE)
                                .toArray(),
                        shard)
                .list(TrashedItems::readId));
    }

    private Statements statements() {
        return new Statements(connection, TrashedItems.class);
    }
}
