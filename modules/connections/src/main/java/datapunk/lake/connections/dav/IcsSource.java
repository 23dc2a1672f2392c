package datapunk.lake.connections.dav;

import datapunk.lake.bus.connections.ConnectionsApi.Folder;
import datapunk.lake.bus.connections.FolderCount;
import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.connections.source.RemoteSource;
import datapunk.lake.connections.source.SyncTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;

/** A calendar that is published as one file. */
public final class IcsSource implements RemoteSource {
    /** Creates the source. */
    public IcsSource() {}

    @Override
    public List<Folder> listFolders(RemoteAccount account) throws IOException {
        try (var http = new HttpSession(account, HttpSession.TEST_LIMIT)) {
            http.send("GET", account.url(), 0, "", (_, body) -> PartReader.read(body, _ -> false));
            return List.of();
        } catch (BadResponseException e) {
            throw e.toFailure();
        }
    }

    @Override
    public void sync(RemoteAccount account, SyncTarget target) throws IOException {
        try (var http = new HttpSession(account, HttpSession.SYNC_LIMIT)) {
            Path download = target.createFile();
            http.download(account.url(), download);
            var changes = new ChangeSet(target);
            // An incomplete file is refused as a whole, so a feed has no gaps.
            int total = changes.addFeed(download);
            changes.commit(
                    new HashMap<>(), List.of(FolderCount.of(account.settings().name(), total, total, List.of())));
        } catch (BadResponseException e) {
            throw e.toFailure();
        }
    }
}
