package datapunk.lake.mail.header;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What a label stands for. Takeout writes Gmail's own labels in the account's language; English and German are known. */
public enum LabelRole {
    INBOX("Inbox", "Posteingang"),
    STARRED("Starred", "Markiert"),
    IMPORTANT("Important", "Wichtig"),
    SENT("Sent", "Gesendet"),
    DRAFTS("Drafts", "Draft", "Entwürfe"),
    CHAT("Chat"),
    SPAM("Spam"),
    TRASH("Trash", "Bin", "Papierkorb"),
    /** Whether an email was read or archived. */
    STATE("Opened", "Unread", "Archived", "Geöffnet", "Ungelesen", "Archiviert"),
    /** A tab of Gmail's inbox. */
    CATEGORY,
    /** Made by the user. */
    OWN;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> labels;

    LabelRole(String... labels) {
        this.labels = List.of(labels);
    }

    /** The role of a label. */
    public static LabelRole of(String label) {
        if (label.matches("(?:Category|Kategorie):?[ _].+")) {
            return CATEGORY;
        }
        return Arrays.stream(values())
                .filter(role -> role.labels.contains(label))
                .findFirst()
                .orElse(OWN);
    }

    /** The labels of spam and of deleted emails. */
    public static List<String> junk() {
        return Stream.of(SPAM, TRASH).flatMap(role -> role.labels.stream()).toList();
    }

    /** As the API returns it. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
