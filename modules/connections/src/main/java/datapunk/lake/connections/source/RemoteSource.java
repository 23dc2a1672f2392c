package datapunk.lake.connections.source;

import datapunk.lake.bus.connections.ConnectionsApi;
import java.io.IOException;
import java.util.List;

/** A protocol. Its methods block, and fail with a {@link SyncFailure} or with the network's own exception. Thread-safe. */
public interface RemoteSource {
    /** Signs in and lists what can be synced. */
    List<ConnectionsApi.Folder> listFolders(RemoteAccount account) throws IOException;

    /** Imports what is new. It saves a cursor only after the import that the cursor stands for, so a kill only repeats work. */
    void sync(RemoteAccount account, SyncTarget target) throws IOException;
}
