package datapunk.lake.connections.imap;

import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.bus.connections.FolderCount;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.connections.source.SyncTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.eclipse.angus.mail.iap.CommandFailedException;
import org.eclipse.angus.mail.iap.ProtocolException;

/** One sync of a mailbox. A folder or email that cannot be read is reported after all others have been read. */
final class MailboxSync {
    private final ConnectionSettings settings;
    private final ImapSession session;
    private final SyncTarget target;
    private final List<FolderCount> counts = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    MailboxSync(ConnectionSettings settings, ImapSession session, SyncTarget target) {
        this.settings = settings;
        this.session = session;
        this.target = target;
    }

    void run() throws IOException, ProtocolException {
        List<MailFolder> folders = MailFolder.list(session);
        // Closing the batch imports its complete emails, also after a failure.
        try (var batch = new MboxBatch(target)) {
            var reader = new FolderReader(session, batch, target, settings.since());
            for (MailFolder folder : folders) {
                if (isChosen(folder)) {
                    read(reader, folder);
                }
            }
            session.signOut();
        }
        target.reportCounts(counts);
        requireComplete(folders);
    }

    private boolean isChosen(MailFolder folder) {
        return settings.folders().isEmpty()
                ? folder.byDefault()
                : settings.folders().contains(folder.name());
    }

    private void read(FolderReader reader, MailFolder folder) throws IOException, ProtocolException {
        try {
            FolderCount count = reader.read(folder);
            counts.add(count);
            if (count.missing() > 0) {
                problems.add(String.format(
                        Locale.US,
                        "The server did not deliver %,d of the %,d emails in “%s”.",
                        count.missing(),
                        count.total(),
                        folder.name()));
            }
        } catch (CommandFailedException e) {
            problems.add("The server cannot open “" + folder.name() + "”: "
                    + e.getResponse().getRest());
        }
    }

    private void requireComplete(List<MailFolder> folders) {
        if (!problems.isEmpty()) {
            boolean hasOthers = counts.stream().anyMatch(count -> count.fetched() > 0);
            throw SyncFailure.SERVER_FAILED.because(
                    String.join(" ", problems) + (hasOthers ? " Everything else was synced." : ""));
        }
        var gone = new ArrayList<>(settings.folders());
        folders.forEach(folder -> gone.remove(folder.name()));
        if (!gone.isEmpty()) {
            throw SyncFailure.FOLDER_MISSING.because("The folder “" + gone.getFirst()
                    + "” has been renamed or deleted. The others were synced. Choose the folders again.");
        }
    }
}
