package datapunk.lake.store.day;

import datapunk.lake.pg.Statements;
import datapunk.lake.store.block.SupportBitmap;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** A stream in which only some items are about places, such as that of documents. The caller holds its lock. */
public record MixedStream(Connection connection, int shard, Stream stream) {
    private static final int FETCH_SIZE = 200;
    private static final int MAX_PATHS = 100;

    /**
     * Selects items of some days.
     *
     * @param places whether an item about places is selected, given its text
     * @param others whether all other items are
     */
    public Map<Integer, SupportBitmap> select(List<Integer> days, Predicate<String> places, boolean others)
            throws SQLException {
        Map<Integer, BitSet> selected = new TreeMap<>();
        Map<Integer, Integer> sizes = new TreeMap<>();
        try (var statement = new Statements(connection, MixedStream.class)
                .prepare("item_places", days.toArray(Integer[]::new), shard, stream.id())) {
            statement.setFetchSize(FETCH_SIZE);
            try (var rows = statement.executeQuery()) {
                while (rows.next()) {
                    int day = rows.getInt(1);
                    String text = rows.getString(2);
                    int position = sizes.merge(day, 1, Integer::sum) - 1;
                    selected.computeIfAbsent(day, _ -> new BitSet())
                            .set(position, text == null ? others : places.test(text));
                }
            }
        }
        Map<Integer, SupportBitmap> bitmaps = new TreeMap<>();
        selected.forEach((day, bits) -> bitmaps.put(day, SupportBitmap.of(sizes.getOrDefault(day, 0), bits)));
        return bitmaps;
    }

    /** Lists the first paths of the files about places that are not among the remaining items of their days. */
    public List<String> listLostPaths(Map<Integer, SupportBitmap> remaining) throws SQLException {
        Set<String> paths = new TreeSet<>();
        for (var day : remaining.entrySet()) {
            new Statements(connection, MixedStream.class)
                    .query("item_places", new Integer[] {day.getKey()}, shard, stream.id())
                    .forEach(FETCH_SIZE, row -> {
                        if (row.getString(2) != null && !day.getValue().contains(row.getRow() - 1)) {
                            paths.add(row.getString(3));
                        }
                    });
        }
        return paths.stream().limit(MAX_PATHS).toList();
    }
}
