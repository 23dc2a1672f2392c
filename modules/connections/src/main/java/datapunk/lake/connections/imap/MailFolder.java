package datapunk.lake.connections.imap;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.imap.protocol.ListInfo;

/**
 * A folder on the server.
 *
 * @param label the label of its emails; a special folder has the one that Takeout uses
 */
record MailFolder(String name, String label, boolean byDefault) {
    private static final Map<String, String> SPECIAL_USES = Map.of(
            "\\sent",
            "Sent",
            "\\drafts",
            "Drafts",
            "\\junk",
            "Spam",
            "\\trash",
            "Trash",
            "\\flagged",
            "Starred",
            "\\important",
            "Important",
            "\\all",
            "");

    /** Servers without RFC 6154 reveal a folder's purpose only by its name. */
    private static final Pattern UNWANTED = Pattern.compile(
            "(?iu)(inbox/)?(drafts?|spam|junk( e-?mail)?|bulk mail|trash|deleted (items|messages)|entwürfe|papierkorb|gelöscht|spamverdacht)");

    /** Lists the folders that can be opened. Gmail's are views of one folder that has every email with all its labels. */
    static List<MailFolder> list(ImapSession session) throws IOException, ProtocolException {
        List<ListInfo> all = Stream.ofNullable(session.run(protocol -> protocol.list("", "*")))
                .flatMap(Stream::of)
                .filter(info -> info.canOpen && !hasUse(info, "\\NonExistent"))
                .toList();
        boolean hasAllMail = session.isGmail() && all.stream().anyMatch(info -> hasUse(info, "\\All"));
        return all.stream()
                .map(info -> {
                    String label = chooseLabel(info);
                    boolean isView = hasUse(info, "\\All") || hasUse(info, "\\Flagged");
                    return new MailFolder(
                            info.name,
                            label,
                            hasAllMail
                                    ? hasUse(info, "\\All")
                                    : !isView && !UNWANTED.matcher(label).matches());
                })
                .sorted(Comparator.comparing((MailFolder folder) -> !folder.label.equals("Inbox"))
                        .thenComparing(MailFolder::name))
                .toList();
    }

    private static boolean hasUse(ListInfo info, String use) {
        return Stream.of(info.attrs).anyMatch(use::equalsIgnoreCase);
    }

    private static String chooseLabel(ListInfo info) {
        return Stream.of(info.attrs)
                .flatMap(use -> Stream.ofNullable(SPECIAL_USES.get(use.toLowerCase(Locale.ROOT))))
                .findFirst()
                .orElse(info.name.equalsIgnoreCase("INBOX") ? "Inbox" : info.name.replace(info.separator, '/'));
    }
}
