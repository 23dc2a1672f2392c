package datapunk.lake.connections.imap;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.bus.connections.ConnectionsApi;
import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.connections.source.RemoteSource;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.connections.source.SyncTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.angus.mail.iap.CommandFailedException;
import org.eclipse.angus.mail.iap.ConnectionException;
import org.eclipse.angus.mail.iap.ProtocolException;

/** Syncs a mailbox. It only sends commands that read: LIST, EXAMINE, UID SEARCH and UID FETCH with BODY.PEEK. */
public final class ImapSource implements RemoteSource {
    @Override
    public List<ConnectionsApi.Folder> listFolders(RemoteAccount account) throws IOException {
        try (var session = new ImapSession(account)) {

            List<MailFolder> folders = MailFolder.list(session.open());
            session.open().logout();
            return folders.stream()
                    .map(folder -> new ConnectionsApi.Folder(folder.name(), folder.name(), folder.byDefault()))
                    .toList();
        } catch (ProtocolException e) {
            throw explain(e);
        }
    }

    /** Each batch has a session of its own, because a server may close one that is idle during an import. */
    @Override
    public void sync(RemoteAccount account, SyncTarget target) throws IOException {
        Map<String, Long> fetched = new HashMap<>();
        boolean hasMore = true;
        while (hasMore) {
            // Closing the batch imports its complete emails, also after a failure.
            try (var batch = new MboxBatch(target);
                    var session = new ImapSession(account)) {

                fillBatch(
                        account.settings(),
                        new FolderReader(session, batch, target, fetched),
                        MailFolder.list(session.open()));
                session.open().logout();
                hasMore = batch.isFull();
            } catch (ProtocolException e) {
                throw explain(e);
            }
        }
    }

    /** A folder or email that cannot be read is reported after all others have been read. */
    private static void fillBatch(ConnectionSettings settings, FolderReader reader, List<MailFolder> folders)
            throws IOException, ProtocolException {
        var missing = new ArrayList<>(settings.folders());
        List<String> problems = new ArrayList<>();
        for (MailFolder folder : folders) {
            if (settings.folders().isEmpty() ? folder.byDefault() : missing.remove(folder.name())) {
                try {
                    int unreadable = reader.read(folder, settings.since());
                    if (unreadable > 0) {
                        problems.add("The server did not deliver " + unreadable + " of the emails in “" + folder.name()
                                + "”.");
                    }
                } catch (CommandFailedException e) {
                    problems.add("The server cannot open “" + folder.name() + "”: "
                            + e.getResponse().getRest());
                }
                if (reader.batch().isFull()) {
                    return;
                }
            }
        }
        if (!problems.isEmpty()) {
            throw SyncFailure.SERVER_FAILED.because(String.join(" ", problems) + " Everything else was synced.");
        }
        if (!missing.isEmpty()) {
            throw SyncFailure.FOLDER_MISSING.because("The folder “" + missing.getFirst()
                    + "” has been renamed or deleted. The others were synced. Choose the folders again.");
        }
    }

    private static FaultException explain(ProtocolException error) {
        return error instanceof ConnectionException
                ? SyncFailure.SERVER_UNREACHABLE.because(
                        "The connection to the server was interrupted. The next sync continues where this one stopped.")
                : SyncFailure.SERVER_FAILED.because("The server reported an error: " + error.getMessage());
    }
}
