package datapunk.lake.indexes;

import datapunk.lake.testkit.TestDatabase;

/** Damages indexes of a real PostgreSQL, as its superuser. */
record Damage(TestDatabase superuser) {

    /** Makes PostgreSQL skip some indexes while a statement runs, so that they lack its rows. */
    void hideFrom(String statement, String... indexes) {
        String update = "update pg_index set indisready = %s, indisvalid = %<s where indexrelid = any ('{"
                + String.join(",", indexes) + "}'::regclass[])";
        IndexLake.sql(superuser, update.formatted(false), statement, update.formatted(true));
    }

    /** Overwrites a page in the file of a B-tree. A new B-tree is not in the shared buffers, so the file is read. */
    void overwritePage(String index, int page) {
        String table = IndexLake.sql(superuser, "select tablename from pg_indexes where indexname = '" + index + "'");
        IndexLake.sql(superuser, "alter table " + table + " set (autovacuum_enabled = off)");
        String path =
                IndexLake.sql(superuser, "reindex index " + index, "select pg_relation_filepath('" + index + "')");
        String damaged = IndexLake.sql(
                superuser,
                "select lo_from_bytea(0, overlay(pg_read_binary_file('%s') placing repeat('x', 8192)::bytea from %d))"
                        .formatted(path, page * 8192 + 1));
        IndexLake.sql(superuser, "select lo_export(%s, '%s')".formatted(damaged, path));
    }
}
