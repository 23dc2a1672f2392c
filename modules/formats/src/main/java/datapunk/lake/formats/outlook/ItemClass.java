package datapunk.lake.formats.outlook;

import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.mapi.MapiProperty;
import java.io.IOException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What an Outlook item is, by its class. A class can be refined: {@code IPM.Note.SMIME} is an {@code IPM.Note}. */
enum ItemClass {
    /** Also invitations, receipts and posts, which Outlook lists among the emails. */
    EMAIL(
            "emails",
            "(?:ipm(?:\\.(?:note|post|schedule\\.meeting|taskrequest|sharing|recall|outlook\\.recall|document)(?:\\..*)?)?|report\\..*)?"),
    APPOINTMENT("appointments", "ipm\\.appointment(?:\\..*)?"),
    CONTACT("contacts", "ipm\\.contact(?:\\..*)?"),
    TASK("tasks", "ipm\\.task(?:\\..*)?"),
    NOTE("notes", "ipm\\.stickynote(?:\\..*)?"),
    OTHER("other_items", ".*");

    private final String countName;
    private final Pattern names;

    ItemClass(String countName, String names) {
        this.countName = countName;
        this.names = Pattern.compile(names, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    }

    static ItemClass find(MapiProperties item) throws IOException {
        String name = item.readText(MapiProperty.MESSAGE_CLASS);
        return Stream.of(values())
                .filter(kind -> kind.names.matcher(name).matches())
                .findFirst()
                .orElse(OTHER);
    }

    /** What the import report calls these items. */
    String getCountName() {
        return countName;
    }
}
