package datapunk.lake.store.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.model.Owner;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.schema.AccountTable;
import datapunk.lake.store.schema.AccountTable.Restore;
import datapunk.lake.store.schema.MigratedDatabase;
import datapunk.lake.store.schema.RestoredSchema;
import datapunk.lake.testkit.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restores and moves an account that has a row in every table, and compares the result with the declarations. */
@Tag("integrity")
class TableRulesIT {
    private static final Owner ANNA = new Owner(2);
    private static final List<String> DECLARED = AccountTable.list(Restore.values());

    private static final String DROP_CHECKS = """
            select string_agg(format('alter table %s drop constraint %I', conrelid::regclass, conname), ';')
            from pg_constraint where contype = 'c' and conrelid in (select attrelid from pg_attribute where attname = 'shard_key')
            """;

    private final TestDatabase database = MigratedDatabase.copy();

    private void fillTables() {
        database.execute(database.queryText(DROP_CHECKS));
        // Makes a statement for each table that sets its required columns. Every text is "old".
        database.execute(database.queryText("""
                select string_agg(statement, ';') from (
                    select format('insert into %%I (%%s) values (%%s)', table_name, string_agg(quote_ident(column_name), ','),
                        string_agg(quote_literal(case
                            when data_type in ('ARRAY', 'jsonb') then '{}'
                            when udt_name in ('timestamp', 'timestamptz', 'date') then '2020-01-01'
                            when udt_name = 'uuid' then md5('')
                            when udt_name = 'bool' then 'true'
                            when udt_name = 'geometry' then 'SRID=4326;POINT(1 1)'
                            when udt_name = 'text' then 'old'
                            else '2' end), ',')) as statement
                    from information_schema.columns
                    where table_schema = current_schema() and table_name = any ('{%s}') and is_identity = 'NO'
                      and (is_nullable = 'NO' and column_default is null or column_name in ('shard_key', 'place', 'given'))
                    group by table_name) s
                """.formatted(String.join(",", DECLARED))));
        assertEquals(List.of(), listEmptyTables());
    }

    private List<String> listEmptyTables() {
        return DECLARED.stream()
                .filter(table ->
                        database.queryText("select count(*) from " + table).equals("0"))
                .toList();
    }

    private void assertNoRowNamesTheOldFolder() {
        for (String table : DECLARED) {
            assertEquals(
                    "0",
                    database.queryText("select count(*) from " + table + " r where to_jsonb(r) ->> 'place' = 'old'"),
                    table);
        }
    }

    @Test
    void everyTableWithAShardKeyIsDeclared() throws SQLException {
        try (Connection connection = database.connect()) {
            var tables = new TreeSet<>(AccountTables.list(connection));
            tables.add("account");
            assertEquals(tables, new TreeSet<>(DECLARED), "Each table with a shard_key needs a line in AccountTable.");
        }
    }

    @Test
    void aRestoreEmptiesOnlyTheDeclaredTables() throws SQLException {
        fillTables();
        try (Connection connection = database.connect()) {
            RestoredSchema.adopt(connection, "old", "new");
            assertNoRowNamesTheOldFolder();
            assertEquals(AccountTable.list(Restore.REVOKED), listEmptyTables());

            new RestoredAccount(connection, connection, ANNA, false).prepareBackup("Anna");
            connection.commit();
            assertEquals(AccountTable.list(Restore.REVOKED, Restore.CREDENTIAL), listEmptyTables());
        }
    }

    @Test
    void aMoveEmptiesOnlyTheDeclaredTables() throws SQLException {
        fillTables();
        try (Connection connection = Database.at(database.url()).open()) {
            new Statements(connection, TableRulesIT.class).execute("copy_unfence");
            TransferVerticle.adaptRows(connection, ANNA, 1, "new");
            connection.commit();
        }
        assertEquals(AccountTable.list(AccountTable.Move.DROPPED), listEmptyTables());
        assertNoRowNamesTheOldFolder();
    }
}
