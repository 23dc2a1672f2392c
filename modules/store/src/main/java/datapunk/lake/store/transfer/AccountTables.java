package datapunk.lake.store.transfer;

import datapunk.lake.model.Owner;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.schema.AccountTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The tables that hold the data of accounts: all with a column {@code shard_key}, except {@code account} itself. They
 * are read from PostgreSQL's catalogue, so that no new table can be forgotten. The caller owns the transaction.
 */
public final class AccountTables {
    private AccountTables() {}

    /** The names of the tables in alphabetical order, quoted where SQL requires it. */
    public static List<String> list(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(Sql.of(AccountTables.class, "account_tables"))) {
            var tables = new ArrayList<String>();
            while (rows.next()) {
                tables.add(rows.getString(1));
            }
            return tables;
        }
    }

    /** Deletes an account's rows from all the tables, and returns their number. Its row in {@code account} stays. */
    public static long deleteRows(Connection connection, Owner owner) throws SQLException {
        long deleted = 0;
        for (String table : list(connection)) {
            deleted += deleteRows(connection, owner, table);
        }
        return deleted;
    }

    /** Deletes an account's rows from the tables that are declared with a rule. */
    static void deleteRows(Connection connection, Owner owner, AccountTable.Rule rule) throws SQLException {
        for (String table : AccountTable.list(rule)) {
            deleteRows(connection, owner, table);
        }
    }

    /** Deletes an account's rows from one table, and returns their number. */
    static long deleteRows(Connection connection, Owner owner, String table) throws SQLException {
        try (var statement =
                Statements.inline(connection).prepare("delete from " + table + " where shard_key = ?", owner.shard())) {
            return statement.executeLargeUpdate();
        }
    }
}
