package datapunk.lake.mail.index;

import datapunk.lake.mail.header.DisjointSets;
import datapunk.lake.pg.Statements;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/** Assigns emails to threads. The result does not depend on the order in which emails arrive or are removed. */
record Threading(Statements sql, int shard) {
    /** Returns the thread of each email, given its keys. Stores new keys and merges threads that an email connects. */
    long[] assign(List<long[]> emails) throws SQLException {
        long[] keys = emails.stream()
                .flatMapToLong(Arrays::stream)
                .distinct()
                .sorted()
                .toArray();
        Map<Long, Long> known = new HashMap<>();
        sql.query("known", keys, shard)
                .forEach(IndexUpdate.FETCH_SIZE, row -> known.put(row.getLong(1), row.getLong(2)));

        var groups = new DisjointSets<Long>();
        known.forEach((key, thread) -> groups.join(thread, key));
        for (long[] email : emails) {
            Arrays.stream(email).forEach(key -> groups.join(email[0], key));
        }

        Map<Long, Long> survivors = new HashMap<>();
        for (long thread : new TreeSet<>(known.values())) {
            Long survivor = survivors.putIfAbsent(groups.root(thread), thread);
            if (survivor != null) {
                sql.execute("merge", survivor, shard, thread);
            }
        }
        LongUnaryOperator threadOf = key -> survivors.getOrDefault(groups.root(key), groups.root(key));
        long[] added =
                Arrays.stream(keys).filter(key -> !known.containsKey(key)).toArray();
        sql.execute(
                "insert_keys", shard, added, Arrays.stream(added).map(threadOf).toArray());
        return emails.stream().mapToLong(email -> email[0]).map(threadOf).toArray();
    }

    /** Recomputes threads that have lost an email, which may have been the only link between others. */
    void split(List<Long> threads) throws SQLException {
        List<Long> times = new ArrayList<>();
        List<String> ids = new ArrayList<>();
        List<long[]> keys = new ArrayList<>();
        sql.query("members", threads.toArray(Long[]::new), shard).forEach(IndexUpdate.FETCH_SIZE, row -> {
            times.add(row.getLong(1));
            ids.add(row.getString(2));
            keys.add(Arrays.stream((Long[]) row.getArray(3).getArray())
                    .mapToLong(Long::longValue)
                    .toArray());
        });
        if (!keys.isEmpty()) {
            sql.execute("move", shard, times.toArray(Long[]::new), ids.toArray(String[]::new), assign(keys));
        }
    }
}
