package datapunk.lake.store.transfer;

import datapunk.lake.pg.Statements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Keeps the rows that refer to a data folder valid after it was moved or restored. Blocks. */
public final class DataFolderRows {
    private final Statements statements;
    private final Path data;
    private final String id;

    /** Works on the folder with this ID, through a connection that has autocommit off. */
    public DataFolderRows(Connection connection, Path data, String id) {
        this.statements = new Statements(connection, DataFolderRows.class);
        this.data = data.toAbsolutePath().normalize();
        this.id = id;
    }

    /**
     * Updates the rows and commits. It writes nothing if all is as at the last start.
     *
     * @param isOtherDataFolder whether a path holds a data folder with another ID
     */
    public void update(Predicate<Path> isOtherDataFolder) throws IOException, SQLException {
        statements.execute("folder_begin");
        followMove(isOtherDataFolder);
        adoptCopies();
        statements.connection().commit();
    }

    private void followMove(Predicate<Path> isOtherDataFolder) throws IOException, SQLException {
        List<String> present = Stream.of(data, data.toRealPath())
                .map(Path::toString)
                .distinct()
                .toList();
        List<String> former = readPaths("folder_paths");
        if (former.equals(present)) {
            return;
        }
        if (former.isEmpty()) { // Releases up to 0fbe4160 did not record the path.
            former = readPaths("folder_traces").stream()
                    .filter(path -> !isOtherDataFolder.test(Path.of(path)))
                    .toList();
        }
        for (String path : former) {
            if (!present.contains(path)) {
                statements.execute("folder_move", id, path, data.toString(), listEntries());
            }
        }
        statements.execute("folder_record", id, present.toArray(String[]::new));
    }

    private List<String> readPaths(String query) throws SQLException {
        return statements.query(query, id).list(row -> row.getString(1));
    }

    private String[] listEntries() throws IOException {
        try (Stream<Path> entries = Files.list(data)) {
            return entries.map(entry -> data.relativize(entry).toString()).toArray(String[]::new);
        }
    }

    /** A restore by a release up to 0fbe4160 left the copies of media with the old folder, so nobody deleted them. */
    private void adoptCopies() throws SQLException {
        List<List<String>> strays = statements.query("folder_strays", id).texts().stream()
                .filter(row -> Files.exists(data.resolve("uploads").resolve(row.getLast())))
                .toList();
        if (!strays.isEmpty()) {
            statements.execute(
                    "folder_adopt",
                    id,
                    strays.stream().map(List::getFirst).toArray(String[]::new),
                    strays.stream().map(List::getLast).toArray(String[]::new));
        }
    }
}
