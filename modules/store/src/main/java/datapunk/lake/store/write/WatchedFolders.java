package datapunk.lake.store.write;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.FolderStoreApi.AddFolder;
import datapunk.lake.bus.store.FolderStoreApi.AddKnown;
import datapunk.lake.bus.store.FolderStoreApi.KnownFile;
import datapunk.lake.bus.store.FolderStoreApi.KnownFiles;
import datapunk.lake.bus.store.FolderStoreApi.ListKnown;
import datapunk.lake.bus.store.FolderStoreApi.RemoveFolder;
import datapunk.lake.bus.store.FolderStoreApi.StoredFolder;
import datapunk.lake.bus.store.FolderStoreApi.StoredFolders;
import datapunk.lake.model.Owner;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.day.KindCodes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The folders that are watched from this data folder, and the files in them that are known. Blocks. */
final class WatchedFolders {
    private final WriteConnections writeConnections;
    private final String dataFolderId;

    WatchedFolders(WriteConnections writeConnections, String dataFolderId) {
        this.writeConnections = writeConnections;
        this.dataFolderId = dataFolderId;
    }

    /** All folders. */
    StoredFolders list() throws SQLException {
        return writeConnections.read(c -> {
            List<StoredFolder> folders = new ArrayList<>();
            Set<Owner> fenced = new HashSet<>();
            new Statements(c, WatchedFolders.class)
                    .query("folders", dataFolderId)
                    .forEach(row -> {
                        folders.add(new StoredFolder(
                                new Owner(row.getInt(1)),
                                row.getString(2),
                                KindCodes.of(row.getArray(3)),
                                Optional.ofNullable(row.getObject(5, Boolean.class))));
                        if (row.getBoolean(4)) {
                            fenced.add(folders.getLast().owner());
                        }
                    });
            return new StoredFolders(folders, fenced);
        });
    }

    /** Adds a folder. Of one that is there already, only the wishes change. */
    Done add(AddFolder add) throws SQLException {
        StoredFolder folder = add.folder();
        int shard = folder.owner().shard();
        return writeConnections.transaction(c -> {
            String[] without = KindCodes.of(folder.without());
            var statements = new Statements(c, WatchedFolders.class);
            if (statements.update("folder_change", without, folder.keep(), shard, dataFolderId, folder.path()) == 0) {
                statements.update("folder_add", shard, dataFolderId, folder.path(), without, folder.keep());
                know(c, shard, folder.path(), add.present());
            }
            return Done.DONE;
        });
    }

    /** Removes a folder. */
    Done remove(RemoveFolder remove) throws SQLException {
        int shard = remove.owner().shard();
        return writeConnections.transaction(c -> {
            var statements = new Statements(c, WatchedFolders.class);
            if (statements.update("folder_remove", shard, dataFolderId, remove.path()) == 0) {
                throw Fault.missing(
                                "folder-unknown",
                                "This folder is not being watched. List watched folders with: "
                                        + CommandName.with("watch"))
                        .exception();
            }
            statements.update("folder_forget", shard, dataFolderId, remove.path());
            return Done.DONE;
        });
    }

    /** The known files of a folder. */
    KnownFiles known(ListKnown asked) throws SQLException {
        return writeConnections.read(c -> {
            List<KnownFile> files = new Statements(c, WatchedFolders.class)
                    .query("folder_files", asked.owner().shard(), dataFolderId, asked.folder())
                    .list(row -> new KnownFile(row.getString(1), row.getLong(2), row.getLong(3)));
            return new KnownFiles(files);
        });
    }

    /** Adds known files. */
    Done know(AddKnown add) throws SQLException {
        return writeConnections.transaction(c -> {
            know(c, add.owner().shard(), add.folder(), add.files());
            return Done.DONE;
        });
    }

    private void know(Connection connection, int shard, String folder, List<KnownFile> files) throws SQLException {
        String[] paths = files.stream().map(KnownFile::path).toArray(String[]::new);
        Object[] sizes = files.stream().map(KnownFile::size).toArray();
        Object[] changed = files.stream().map(KnownFile::changed).toArray();
        new Statements(connection, WatchedFolders.class)
                .update(
                        "folder_know",
                        shard,
                        dataFolderId,
                        folder,
                        paths,
                        connection.createArrayOf("int8", sizes),
                        connection.createArrayOf("int8", changed));
    }
}
