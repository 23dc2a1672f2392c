package datapunk.lake.formats.outlook;

import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.mapi.MapiProperty;
import datapunk.lake.formats.outlook.pst.PstFolders;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Gives an email its labels: the path of its folder, and its categories. Outlook's own folders add the label that the
 * lake knows from Gmail, so that an email in "Junk Email" is also "Spam".
 */
final class EmailLabels {
    private static final int FLAGGED = 2;
    private static final Pattern SENT = Pattern.compile("(?iu)sent (items|mail|messages)|gesendete (elemente|objekte)");
    private static final Pattern JUNK = Pattern.compile("(?iu)junk([ -]e-?mail)?");
    private static final Pattern DELETED =
            Pattern.compile("(?iu)deleted (items|messages)|gelöschte (elemente|objekte)");

    private EmailLabels() {}

    static List<String> list(MapiProperties email, PstFolders.Folder folder) throws IOException {
        Set<String> labels = new LinkedHashSet<>();
        labels.add(String.join("/", folder.path()));
        labels.add(isBelow(folder, SENT) ? "Sent" : "");
        labels.add(isBelow(folder, JUNK) ? "Spam" : "");
        labels.add(isDeleted(folder) ? "Trash" : "");
        labels.add(email.readNumber(MapiProperty.FLAG_STATUS) == FLAGGED ? "Starred" : "");
        labels.addAll(email.readCategories());
        labels.remove("");
        return List.copyOf(labels);
    }

    /** A mailbox that was copied into another one has its own folder of deleted items, which only its name shows. */
    static boolean isDeleted(PstFolders.Folder folder) {
        return folder.isDeleted() || isBelow(folder, DELETED);
    }

    private static boolean isBelow(PstFolders.Folder folder, Pattern names) {
        return folder.path().stream().anyMatch(names.asMatchPredicate());
    }
}
