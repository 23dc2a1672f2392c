package datapunk.lake.connections.imap;

import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.bus.connections.FolderCount;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.connections.source.SyncTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.angus.mail.iap.CommandFailedException;
import org.eclipse.angus.mail.iap.ProtocolException;

/** One sync of a mailbox. A folder or email that cannot be read is reported after all others have been read. */
final class MailboxSync {
    private final ConnectionSettings settings;
    private final ImapSession session;
    private final SyncTarget target;
    private final DailyBudget budget;
    private final List<FolderCount> counts = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    MailboxSync(ConnectionSettings settings, ImapSession session, SyncTarget target, DailyBudget budget) {
        this.budget = budget;
        this.settings = settings;
        this.session = session;
        this.target = target;
    }

    void run() throws IOException, ProtocolException {
        List<MailFolder> folders = MailFolder.list(session);
        List<MailFolder> chosen = folders.stream().filter(this::isChosen).toList();
        List<MailFolder> unwanted = folders.stream()
                .filter(folder -> folder.omission().isPresent() && !isChosen(folder))
                .toList();
        if (session.isGmail() && settings.folders().isEmpty() && chosen.stream().noneMatch(MailFolder::hasAll)) {
            problems.add("Gmail hides All Mail, so archived emails are missing. Choose “Show in IMAP” for it in"
                    + " Gmail's settings of labels, or choose the folders of this connection.");
        }
        boolean wasBlocked;
        // Closing the batch imports its complete emails, also after a failure.
        try (var batch = new MboxBatch(target, budget)) {
            var reader = new FolderReader(session, batch, target, budget, settings.since());
            readAll(reader, chosen, unwanted);
            wasBlocked = reader.wasBlocked();
            if (settings.folders().isEmpty()) {
                countUnwanted(unwanted);
            }
            session.signOut();
        }
        target.reportCounts(counts);
        if (wasBlocked) {
            throw ServerLimits.explain(String.join(" ", problems) + " It refuses one email after another.");
        }
        budget.requireNothingPostponed();
        requireComplete(folders);
    }

    private boolean isChosen(MailFolder folder) {
        return settings.folders().isEmpty()
                ? folder.byDefault()
                : settings.folders().contains(folder.name());
    }

    /**
     * A folder that has all emails is listed first and read last. So each email that is in another folder too has
     * come from there, with its label, even if it arrives during the sync.
     */
    private void readAll(FolderReader reader, List<MailFolder> chosen, List<MailFolder> unwanted)
            throws IOException, ProtocolException {
        Optional<FolderListing> early = Optional.empty();
        if (chosen.size() > 1 && chosen.getLast().hasAll()) {
            try {
                early = Optional.of(FolderListing.read(session, chosen.getLast().name()));
            } catch (CommandFailedException _) {
                // It is tried again, and reported, in its turn.
            }
        }
        for (MailFolder folder : chosen) {
            target.reportProgress(folder.name(), 0, 0);
            try {
                FolderListing listing;
                if (early.isPresent() && early.get().folder().equals(folder.name())) {
                    listing = early.get();
                    listing.reopen(session);
                } else {
                    listing = FolderListing.read(session, folder.name());
                }
                boolean includesUnwanted = folder.hasAll() && !session.isGmail();
                addCount(reader.read(folder, listing, includesUnwanted ? unwanted : List.of()));
            } catch (CommandFailedException e) {
                problems.add("The server cannot open “" + folder.name() + "”: "
                        + e.getResponse().getRest());
            }
        }
    }

    private void addCount(FolderCount count) {
        counts.add(count);
        if (count.missing() > 0) {
            problems.add(String.format(
                    Locale.US,
                    "The server did not deliver %,d of the %,d emails in “%s”.",
                    count.missing(),
                    count.total(),
                    count.folder()));
        }
    }

    /** The counts show the user if a folder has been mistaken for the trash. */
    private void countUnwanted(List<MailFolder> unwanted) throws IOException, ProtocolException {
        for (MailFolder folder : unwanted) {
            try {
                int total = Math.max(0, session.examine(folder.name()).total);
                var all = new FolderCount.LeftOut(folder.omission().orElseThrow(), total);
                counts.add(FolderCount.of(folder.name(), total, 0, List.of(all)));
            } catch (CommandFailedException _) {
                // Nothing in this folder is wanted.
            }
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
