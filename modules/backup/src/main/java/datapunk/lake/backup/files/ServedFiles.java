package datapunk.lake.backup.files;

import datapunk.lake.bus.backup.BackupApi;
import datapunk.lake.objects.originals.OriginalKey;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.schema.Schema;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Asks a lake's database which files the lake needs. A backup before an upgrade does so in an older schema, which may not
 * locate files at all.
 *
 * @param connection in a transaction, so that long results arrive in parts
 */
public record ServedFiles(Connection connection) {
    private static final int FETCH_ROWS = 2000;

    @FunctionalInterface
    private interface RowReader {
        void read(ResultSet row) throws SQLException, IOException;
    }

    private void query(String name, RowReader reader, String[]... parameters) throws SQLException, IOException {
        try (var probe = connection.createStatement();
                var table = probe.executeQuery("select from pg_class where oid = to_regclass('media_source')");
                var statement = connection.prepareStatement(Sql.of(ServedFiles.class, name))) {
            if (!table.next()) {
                return;
            }
            statement.setFetchSize(FETCH_ROWS);
            for (int index = 0; index < parameters.length; index++) {
                statement.setObject(index + 1, parameters[index]);
            }
            try (var rows = statement.executeQuery()) {
                while (rows.next()) {
                    reader.read(rows);
                }
            }
        }
    }

    /** Passes on the files that are read in place, in the order of a {@link FileList}. */
    public void forEachInPlace(OrderedWork.Receiver<ListedFile> receiver) throws SQLException, IOException {
        query(
                "in_place",
                row -> receiver.accept(
                        new ListedFile("", row.getLong(3), row.getString(2), row.getString(1), row.getLong(4))));
    }

    /** Passes on the files that the lake's store must have. */
    public void forEachStored(OrderedWork.Receiver<ListedFile> receiver) throws SQLException, IOException {
        query("stored", row -> receiver.accept(ListedFile.stored(row.getString(1), row.getLong(4), row.getString(2))));
    }

    /**
     * Lists those of some stored files that no import has. A restore leaves them for the database that it has set aside,
     * and no later deletion reaches them. An older schema cannot tell, and has none.
     */
    public Set<String> listStrays(Set<String> keys) throws SQLException, IOException {
        Set<String> strays = new HashSet<>();
        if (Schema.isCurrent(connection)) {
            keys.stream().filter(OriginalKey::isKey).forEach(strays::add);
            query("mentioned", row -> strays.remove(row.getString(1)));
        }
        return strays;
    }

    /** Has the lake with this data folder delete the {@linkplain #listStrays strays} among some of its files. */
    public void releaseStrays(String folderId, Set<String> keys) throws SQLException, IOException {
        new Statements(connection, ServedFiles.class)
                .update("release", folderId, listStrays(keys).toArray(String[]::new));
    }

    /**
     * Names what is lost without some files, in alphabetical order. A file whose items are all in other files is no loss:
     * its folder may have been moved and imported again.
     *
     * @param sources of files that are read in place
     * @param keys of files in the lake's store
     */
    public List<String> nameLosses(Collection<String> sources, Set<String> keys) throws SQLException, IOException {
        List<String> names = new ArrayList<>();
        if (sources.isEmpty() && keys.isEmpty()) {
            return names;
        }
        Set<String> named = new HashSet<>();
        RowReader add = row -> {
            if (row.getString(1).isEmpty() || named.add(row.getString(1))) {
                names.add(row.getString(2));
            }
        };
        query("stored", row -> {
            if (row.getBoolean(3) && keys.contains(row.getString(1))) {
                add.read(row);
            }
        });
        query("lacking", add, sources.toArray(String[]::new), keys.toArray(String[]::new));
        names.sort(Comparator.naturalOrder());
        return names;
    }

    /** Counts the imports in place whose files have not been located yet, except those in these folders. */
    public int countUnlocated(Collection<String> excluded) throws SQLException, IOException {
        var imports = new AtomicInteger();
        query("unlocated", _ -> imports.incrementAndGet(), excluded.toArray(String[]::new));
        return imports.get();
    }

    /** Whether a lake is running, which locates the files of its imports. */
    public boolean isLakeRunning() throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(Sql.of(ServedFiles.class, "running"))) {
            return rows.next();
        }
    }

    /** Sums up the files that are read in place by the outermost folder that was imported, the largest first. */
    public static List<BackupApi.Folder> listFolders(DatabaseAddress address, Collection<String> excluded)
            throws IOException {
        var database = new Database(address);
        try (Connection connection = database.openChecked()) {
            return new ServedFiles(connection).listFolders(excluded);
        } catch (SQLException e) {
            throw database.explain(e);
        }
    }

    private List<BackupApi.Folder> listFolders(Collection<String> excluded) throws SQLException, IOException {
        Set<String> roots = new HashSet<>(excluded);
        query("roots", row -> roots.add(row.getString(1).replaceFirst("/$", "")));
        Map<String, LongSummaryStatistics> sizes = new TreeMap<>();
        excluded.forEach(path -> sizes.put(path, new LongSummaryStatistics()));
        forEachInPlace(file -> {
            String root = findRoot(file.name(), excluded)
                    .or(() -> findRoot(file.name(), roots))
                    .orElse(file.name());
            sizes.computeIfAbsent(root, _ -> new LongSummaryStatistics()).accept(file.bytes());
        });
        return sizes.entrySet().stream()
                .map(root -> new BackupApi.Folder(
                        root.getKey(),
                        root.getValue().getCount(),
                        root.getValue().getSum(),
                        excluded.contains(root.getKey())))
                .sorted(Comparator.comparingLong(BackupApi.Folder::bytes).reversed())
                .toList();
    }

    private static Optional<String> findRoot(String path, Collection<String> roots) {
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            if (roots.contains(path.substring(0, slash))) {
                return Optional.of(path.substring(0, slash));
            }
        }
        return Optional.of(path).filter(roots::contains);
    }
}
