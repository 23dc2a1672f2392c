package datapunk.lake.store.gallery;

import datapunk.lake.pg.Sql;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.query.entry.RowSource;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs statements with numbered parameters over JDBC, so that a consumer can share the code of queries. */
record JdbcRows(Connection connection, int shard) implements RowSource {
    private static final Pattern PARAMETER = Pattern.compile("\\$(\\d+)");
    private static final Pattern COMMENT = Pattern.compile("(?m)^ *+--.*$");

    /** Carries a database error through code that declares none. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final SQLException error;

        Failure(SQLException error) {
            super(error);
            this.error = error;
        }

        SQLException error() {
            return error;
        }
    }

    @Override
    public List<Row> rows(String name, Object... more) {
        return run(Sql.of(LakeSnapshot.class, name), more);
    }

    /** Runs a statement of {@link #rows} as if no item were hidden. */
    List<Row> rowsWithHidden(String name, Object... more) {
        return run(
                "with item as not materialized (table stored_item) select * from (\n" + Sql.of(LakeSnapshot.class, name)
                        + "\n) asked",
                more);
    }

    /** Runs a statement of this package, whose first parameter is the shard. */
    List<Row> own(String name, Object... more) {
        return run(Sql.of(JdbcRows.class, name), more);
    }

    private List<Row> run(String numbered, Object[] more) {
        List<Object> values = new ArrayList<>();
        String sql = PARAMETER.matcher(COMMENT.matcher(numbered).replaceAll("")).replaceAll(parameter -> {
            int number = Integer.parseInt(parameter.group(1));
            values.add(number == 1 ? (Object) shard : more[number - 2]);
            return "?";
        });
        try (var statement = Statements.inline(connection).prepare(sql, values.toArray())) {
            return statement.execute() ? read(statement.getResultSet()) : List.of();
        } catch (SQLException e) {
            throw new Failure(e);
        }
    }

    private static List<Row> read(ResultSet result) throws SQLException {
        int[] types = new int[result.getMetaData().getColumnCount()];
        for (int i = 0; i < types.length; i++) {
            types[i] = result.getMetaData().getColumnType(i + 1);
        }
        List<Row> rows = new ArrayList<>();
        while (result.next()) {
            var row = new Values(new ArrayList<>(types.length));
            for (int i = 0; i < types.length; i++) {
                row.addValue(value(result, i + 1, types[i]));
            }
            rows.add(row);
        }
        return rows;
    }

    private static @Nullable Object value(ResultSet result, int column, int type) throws SQLException {
        if (type == Types.TIMESTAMP || type == Types.TIMESTAMP_WITH_TIMEZONE) {
            return result.getObject(column, OffsetDateTime.class);
        }
        Object value = result.getObject(column);
        return value instanceof java.sql.Array array ? array.getArray() : value;
    }

    /** A row whose columns have no names. */
    private record Values(List<@Nullable Object> values) implements Row {
        @Override
        public String getColumnName(int column) {
            return "";
        }

        @Override
        public int getColumnIndex(String name) {
            return -1;
        }

        @Override
        public @Nullable Object getValue(int column) {
            return values.get(column);
        }

        @Override
        public Tuple addValue(@Nullable Object value) {
            values.add(value);
            return this;
        }

        @Override
        public int size() {
            return values.size();
        }

        @Override
        public void clear() {
            values.clear();
        }

        @Override
        public List<Class<?>> types() {
            return values.stream()
                    .<Class<?>>map(value -> value == null ? Object.class : value.getClass())
                    .toList();
        }
    }
}
