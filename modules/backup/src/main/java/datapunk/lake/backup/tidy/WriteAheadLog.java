package datapunk.lake.backup.tidy;

import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;

/** PostgreSQL keeps the finished files of its log for reuse, with all the rows that were ever written to them. */
final class WriteAheadLog {
    private WriteAheadLog() {}

    /**
     * Overwrites these files. A checkpoint gives them the names that come next, and a switch to the next file fills the
     * rest of the present one with zeros. It switches only after a record, so an empty message comes first.
     */
    static void overwrite(Connection session, Runnable heartbeat) throws SQLException {
        var sql = Statements.inline(session);
        String leaveFile = "select pg_walfile_name(pg_switch_wal()) from pg_logical_emit_message(false, 'lake', '')";
        sql.execute(leaveFile);
        sql.execute("checkpoint");
        String last = sql.queryList("select max(name) from pg_ls_waldir() where name ~ '^[0-9A-F]{24}$'", String.class)
                .getFirst();
        while (sql.queryList(leaveFile, String.class).getFirst().compareTo(last) < 0) {
            heartbeat.run();
        }
    }
}
