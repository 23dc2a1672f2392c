package datapunk.lake.connections.imap;

import datapunk.lake.bus.connections.FolderCount;
import datapunk.lake.bus.connections.FolderCount.LeftOut;
import datapunk.lake.bus.connections.FolderCount.Reason;
import datapunk.lake.connections.imap.FolderCursor.Outcome;
import datapunk.lake.connections.source.SyncTarget;
import java.io.IOException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.imap.protocol.FetchResponse;
import org.eclipse.angus.mail.imap.protocol.INTERNALDATE;
import org.roaringbitmap.RoaringBitmap;

/** Fetches the emails of a folder that the lake lacks, and then counts what has become of each. */
final class FolderReader {
    /** Yahoo shows only this many emails of a folder, and counts no others: on its usual server, and on that for exports. */
    private static final Set<Long> WINDOWS = Set.of(10_000L, 100_000L);

    /** Angus drops the time zone, and with it the server's own day. */
    private static final Pattern RECEIVED_DAY = Pattern.compile("(?i)INTERNALDATE \" ?(\\S+)");

    private static final DateTimeFormatter DAY = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .appendPattern("d-MMM-yyyy")
            .toFormatter(Locale.US);

    private final ImapSession session;
    private final MboxBatch batch;
    private final SyncTarget target;
    private final DailyBudget budget;
    private final Optional<LocalDate> since;
    private boolean wasBlocked;

    FolderReader(
            ImapSession session, MboxBatch batch, SyncTarget target, DailyBudget budget, Optional<LocalDate> since) {
        this.session = session;
        this.batch = batch;
        this.target = target;
        this.budget = budget;
        this.since = since;
    }

    /** Returns whether the server has refused everything in any folder. */
    boolean wasBlocked() {
        return wasBlocked;
    }

    /** Reads the open folder, except for the emails that are also in an unwanted folder. */
    FolderCount read(MailFolder folder, FolderListing listing, List<MailFolder> unwanted)
            throws IOException, ProtocolException {
        FolderCursor cursor = batch.openCursor(folder.name(), listing.validity());
        if (since.isPresent()) {
            markOlder(folder, cursor, cursor.selectWanted(listing.uids()), since.get());
        }
        cursor.settleClaim(listing);
        RoaringBitmap wanted = cursor.selectWanted(listing.uids());
        var excluded = new RoaringBitmap();
        if (!wanted.isEmpty() && !unwanted.isEmpty()) {
            excluded = new UnwantedEmails(session, () -> target.reportProgress(folder.name(), 0, 0))
                    .find(wanted, listing, unwanted);
            wanted.andNot(excluded);
        }
        if (!wanted.isEmpty()) {
            RoaringBitmap fetched = cursor.select(Outcome.FETCHED, listing.uids());
            int sampleUid = (fetched.isEmpty() ? wanted : fetched).last();
            copyAll(folder, new EmailCopier(session, batch, folder, cursor, sampleUid), wanted);
        }
        boolean hasAllArrived = cursor.selectWanted(wanted).isEmpty();
        return count(folder, cursor, hasAllArrived ? listing : dropVanished(folder, listing), excluded);
    }

    /** Asks for the date of each email, because the result of a search by date cannot be compared with any count. */
    private void markOlder(MailFolder folder, FolderCursor cursor, RoaringBitmap uids, LocalDate start)
            throws IOException, ProtocolException {
        for (int[] page : ImapSession.divide(uids)) {
            Map<Integer, FetchResponse> dates =
                    session.fetch("INTERNALDATE", INTERNALDATE.class, page).orElse(Map.of());
            for (int uid : page) {
                FetchResponse email = dates.get(uid);
                if (email != null && isBefore(email, start)) {
                    cursor.mark(uid, Outcome.OLDER);
                }
            }
            target.reportProgress(folder.name(), 0, 0);
        }
    }

    /** An email without a usable date is fetched. */
    private static boolean isBefore(FetchResponse email, LocalDate start) {
        Matcher day = RECEIVED_DAY.matcher(email.toString());
        try {
            return day.find() && LocalDate.parse(day.group(1), DAY).isBefore(start);
        } catch (DateTimeParseException _) {
            return false;
        }
    }

    /** Once the budget is spent, it only adds up the sizes of the remaining emails. */
    private void copyAll(MailFolder folder, EmailCopier copier, RoaringBitmap wanted)
            throws IOException, ProtocolException {
        long total = wanted.getLongCardinality();
        long done = 0;
        if (wasBlocked) {
            copier.probe();
        }
        for (int[] page : ImapSession.divide(wanted)) {
            if (copier.isBlocked()) {
                break;
            }
            for (EmailCopier.EmailGroup group : copier.groupBySize(page)) {
                if (!copier.isBlocked() && budget.admit(group.bytes())) {
                    copier.copy(group.uids());
                    done += group.uids().length;
                }
                target.reportProgress(folder.name(), done, total);
                if (batch.isFull()) {
                    // A server may close a session that is idle during an import.
                    session.signOut();
                    batch.importEmails();
                }
            }
        }
        wasBlocked |= copier.isBlocked();
    }

    /** Emails that were not delivered may have been moved or deleted meanwhile, which only a new listing reveals. */
    private FolderListing dropVanished(MailFolder folder, FolderListing before) throws IOException, ProtocolException {
        FolderListing now = FolderListing.read(session, folder.name());
        if (!now.isComplete() || now.validity() != before.validity()) {
            return before;
        }
        long vanished = RoaringBitmap.andNotCardinality(before.uids(), now.uids());
        return new FolderListing(
                before.folder(),
                before.validity(),
                before.total() - vanished,
                RoaringBitmap.and(before.uids(), now.uids()),
                before.isLimited());
    }

    private static FolderCount count(
            MailFolder folder, FolderCursor cursor, FolderListing listing, RoaringBitmap excluded) {
        RoaringBitmap older = cursor.select(Outcome.OLDER, listing.uids());
        long elsewhere = cursor.select(Outcome.REPEATED, listing.uids()).getLongCardinality()
                + RoaringBitmap.andCardinality(excluded, listing.uids());
        FolderCount count = FolderCount.of(
                folder.name(),
                listing.total(),
                cursor.select(Outcome.FETCHED, listing.uids()).getLongCardinality(),
                List.of(
                        new LeftOut(Reason.BEFORE_START, older.getLongCardinality()),
                        new LeftOut(Reason.OTHER_FOLDER, elsewhere)));
        // If the window reaches back beyond the start date, nothing that is wanted lies behind it.
        boolean mayHideOlder = WINDOWS.contains(listing.total()) && older.isEmpty();
        return new FolderCount(
                count.folder(), count.total(), count.fetched(), count.leftOut(), count.missing(), mayHideOlder);
    }
}
