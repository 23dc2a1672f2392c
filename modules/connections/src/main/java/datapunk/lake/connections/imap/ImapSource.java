package datapunk.lake.connections.imap;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.ConnectionsApi;
import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.connections.source.RemoteSource;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.connections.source.SyncTarget;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import org.eclipse.angus.mail.iap.ConnectionException;
import org.eclipse.angus.mail.iap.ProtocolException;

/** Syncs a mailbox. It only sends commands that read: LIST, EXAMINE, UID SEARCH, and FETCH with BODY.PEEK. */
public final class ImapSource implements RemoteSource {
    /** Google allows 2,500 MB a day, which the user's mail programs share, and can then block the account for a day. */
    private static final long GMAIL_BYTES_PER_DAY = 2_000_000_000;

    private final long gmailBytesPerDay;
    private final InstantSource clock;

    /** Creates a source that keeps to Gmail's limit. */
    public ImapSource() {
        this(GMAIL_BYTES_PER_DAY, InstantSource.system());
    }

    ImapSource(long gmailBytesPerDay, InstantSource clock) {
        this.gmailBytesPerDay = gmailBytesPerDay;
        this.clock = clock;
    }

    @Override
    public List<ConnectionsApi.Folder> listFolders(RemoteAccount account) throws IOException {
        try (var session = new ImapSession(account)) {
            List<MailFolder> folders = MailFolder.list(session);
            session.signOut();
            return folders.stream()
                    .map(folder -> new ConnectionsApi.Folder(folder.name(), folder.name(), folder.byDefault()))
                    .toList();
        } catch (ProtocolException e) {
            throw explain(e);
        }
    }

    @Override
    public void sync(RemoteAccount account, SyncTarget target) throws IOException {
        try (var session = new ImapSession(account)) {
            var budget = new DailyBudget(target, session.isGmail() ? gmailBytesPerDay : DailyBudget.UNLIMITED, clock);
            new MailboxSync(account.settings(), session, target, budget).run();
        } catch (ProtocolException e) {
            throw explain(e);
        }
    }

    private static FaultException explain(ProtocolException error) {
        return error instanceof ConnectionException
                ? SyncFailure.SERVER_UNREACHABLE.because(
                        "The connection to the server was interrupted. The next sync continues where this one stopped.")
                : SyncFailure.SERVER_FAILED.because("The server reported an error: " + error.getMessage());
    }
}
