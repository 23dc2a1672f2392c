package datapunk.lake.store.query;

import datapunk.lake.store.query.scan.LakeSnapshot;

/** Counts the work of a query in rows, which unlike its time is the same on every machine. */
public final class RowsRead {
    /** Parallel workers would count for themselves, so this also turns them off. */
    private static final String SQL = """
            select sum(pg_stat_get_xact_tuples_returned(c.oid))::bigint, $1::int,
                   set_config('max_parallel_workers_per_gather', '0', true)
            from pg_class c
            left join pg_index i on i.indexrelid = c.oid
            where coalesce(i.indrelid, c.oid) = any ($2::text[]::regclass[])""";

    private RowsRead() {}

    /** Returns the rows and index entries of some tables that the work reads in this snapshot. */
    public static long count(LakeSnapshot snapshot, Runnable work, String... tables) {
        long before = countSoFar(snapshot, tables);
        work.run();
        return countSoFar(snapshot, tables) - before;
    }

    private static long countSoFar(LakeSnapshot snapshot, String[] tables) {
        return snapshot.beginText(SQL, (Object) tables).get().getFirst().getLong(0);
    }
}
