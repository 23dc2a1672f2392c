package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.TestDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the lake has stored for each account: its rows in all tables with {@code shard_key}, and its files. */
final class Storage implements AutoCloseable {
    /** The name under which {@link #checksums} lists the uploads and originals. */
    static final String FILES = "files";

    private static final String TABLES = """
            select c.relname, '' from pg_class c
            join pg_attribute a on a.attrelid = c.oid and a.attname = 'shard_key'
            where c.relkind in ('r', 'p') and pg_table_is_visible(c.oid)
            """;

    private final Connection connection;
    private final Path uploads;
    private final String checksums;

    Storage(TestDatabase database, Path data) throws SQLException {
        connection = database.connect();
        uploads = data.resolve("uploads");
        Set<String> tables = query(TABLES).keySet();
        assertTrue(tables.containsAll(List.of("account", "block", "item")), tables::toString);
        checksums = "with asked as (select ?::int as shard_key) "
                + tables.stream().map(Storage::checksum).collect(Collectors.joining(" union all "));
    }

    private static String checksum(String table) {
        return """
                select '%s', count(*) || ' rows, ' || coalesce(sum(hashtextextended(r::text, 0)), 0)
                from "%s" r where shard_key = (select shard_key from asked)
                """.formatted(table, table);
    }

    private Map<String, String> query(String sql, int... parameters) {
        try (var statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setInt(i + 1, parameters[i]);
            }
            var found = new TreeMap<String, String>();
            for (var rows = statement.executeQuery(); rows.next(); ) {
                found.put(rows.getString(1), rows.getString(2));
            }
            return found;
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** The row of each account, by its number. */
    Map<String, String> accounts() {
        return query("select shard_key, a::text from account a");
    }

    /** A checksum of an account's rows for each table, and one of its files. */
    Map<String, String> checksums(Account account) {
        Map<String, String> all = query(checksums, account.number);
        all.put(
                FILES,
                Stream.of("", "account-")
                        .flatMap(prefix -> files(uploads.resolve(prefix + account.number)))
                        .toList()
                        .toString());
        return all;
    }

    /** The names and hashes of the files below a path. One that vanishes meanwhile is left out. */
    private static Stream<String> files(Path path) {
        String[] names = path.toFile().list();
        if (names != null) {
            return Stream.of(names).sorted().flatMap(name -> files(path.resolve(name)));
        }
        try {
            return Stream.of(path.getFileName() + " "
                    + new Sha256().add(Files.readAllBytes(path)).hex());
        } catch (NoSuchFileException e) {
            return Stream.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The tables, and perhaps {@link #FILES}, that differ from earlier checksums. */
    Set<String> changedSince(Map<String, String> before, Account account) {
        Map<String, String> now = checksums(account);
        var changed = new TreeSet<>(now.keySet());
        changed.removeIf(name -> Objects.equals(before.get(name), now.get(name)));
        return changed;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
