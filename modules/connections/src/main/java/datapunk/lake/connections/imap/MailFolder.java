package datapunk.lake.connections.imap;

import datapunk.lake.bus.connections.FolderCount.Reason;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.imap.protocol.ListInfo;

/**
 * A folder on the server.
 *
 * @param labels the labels of its emails; a special folder has the one that Takeout uses, and passes it to its subfolders
 * @param omission why its emails are left out unless the user chooses it; empty if they are synced, here or elsewhere
 * @param hasAll whether it has all emails, including those of the other folders
 */
record MailFolder(String name, List<String> labels, boolean byDefault, Optional<Reason> omission, boolean hasAll) {
    /** Special folders lie at the top or directly below one of these. "Projects/Drafts" is the user's own. */
    private static final Pattern ROOT = Pattern.compile("(?i)^(inbox|\\[gmail]|\\[google mail])/");

    /** Exchange lists its calendars, contacts and tasks as folders, and delivers an error report for each of their items. */
    private static final Pattern NOT_EMAIL = Pattern.compile("(?iu)(calendar|kalender|calendrier|calend[aá]rio"
            + "|contacts|kontakte|contactos|contatos|contatti|contactpersonen"
            + "|tasks|aufgaben|tâches|tareas|tarefas|attività|taken)(/.*)?");

    /** Lists the folders that can be opened. The inbox comes first, and a folder that has all emails last. */
    static List<MailFolder> list(ImapSession session) throws IOException, ProtocolException {
        List<ListInfo> all = Stream.ofNullable(session.run(protocol -> protocol.list("", "*")))
                .flatMap(Stream::of)
                .toList();
        Map<String, FolderPurpose> marked = new HashMap<>();
        for (ListInfo info : all) {
            FolderPurpose.findByAttribute(info.attrs).ifPresent(purpose -> marked.put(toPath(info), purpose));
        }
        boolean hasGmailViews = session.isGmail() && marked.containsValue(FolderPurpose.ALL);
        boolean isExchange = session.isExchange();
        return all.stream()
                .filter(info -> info.canOpen && Stream.of(info.attrs).noneMatch("\\NonExistent"::equalsIgnoreCase))
                .map(info -> isExchange && NOT_EMAIL.matcher(toPath(info)).matches()
                        ? new MailFolder(info.name, List.of(toPath(info)), false, Optional.of(Reason.NOT_EMAIL), false)
                        : describe(info, marked, hasGmailViews))
                .sorted(Comparator.comparing((MailFolder folder) -> !folder.name.equalsIgnoreCase("INBOX"))
                        .thenComparing(MailFolder::hasAll)
                        .thenComparing(MailFolder::name))
                .toList();
    }

    private static MailFolder describe(ListInfo info, Map<String, FolderPurpose> marked, boolean hasGmailViews) {
        String path = toPath(info);
        Optional<FolderPurpose> own = findPurpose(path, marked);
        Optional<FolderPurpose> purpose = own.or(() -> findInheritedPurpose(path, marked));
        List<String> labels = Stream.concat(
                        purpose.map(FolderPurpose::label).stream(),
                        own.isPresent() ? Stream.empty() : Stream.of(path.equalsIgnoreCase("INBOX") ? "Inbox" : path))
                .toList();
        boolean hasAll = own.equals(Optional.of(FolderPurpose.ALL));
        Optional<Reason> omission = purpose.flatMap(FolderPurpose::findOmission);
        if (hasGmailViews) {
            // All Mail has every email with all its labels, except those in Gmail's own spam and trash.
            omission = omission.filter(reason -> reason != Reason.DRAFT && marked.containsKey(path));
            return new MailFolder(info.name, labels, hasAll, omission, hasAll);
        }
        boolean isView = own.equals(Optional.of(FolderPurpose.STARRED));
        return new MailFolder(info.name, labels, omission.isEmpty() && !isView, omission, hasAll);
    }

    private static Optional<FolderPurpose> findPurpose(String path, Map<String, FolderPurpose> marked) {
        return Optional.ofNullable(marked.get(path))
                .or(() -> FolderPurpose.findByName(ROOT.matcher(path).replaceFirst("")));
    }

    /** Returns the purpose of the nearest folder above that is for sent emails, drafts, spam or trash. */
    private static Optional<FolderPurpose> findInheritedPurpose(String path, Map<String, FolderPurpose> marked) {
        return Stream.iterate(path.lastIndexOf('/'), end -> end > 0, end -> path.lastIndexOf('/', end - 1))
                .flatMap(end -> findPurpose(path.substring(0, end), marked).stream())
                .filter(purpose ->
                        purpose == FolderPurpose.SENT || purpose.findOmission().isPresent())
                .findFirst();
    }

    private static String toPath(ListInfo info) {
        return info.name.replace(info.separator, '/');
    }
}
