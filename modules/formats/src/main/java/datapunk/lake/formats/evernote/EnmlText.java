package datapunk.lake.formats.evernote;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.documents.PasswordMarkup;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.notes.NoteBuilder;
import datapunk.lake.formats.text.BoundedHtml;
import datapunk.lake.formats.text.HtmlText;
import org.jsoup.nodes.Element;

/** Turns the content of a note, which is XHTML with a few elements of Evernote's own, into plain text. */
final class EnmlText {

    private EnmlText() {}

    /** Returns the text, and adds its links to the note. Checkboxes are written as {@code [x]} and {@code [ ]}. Tables of passwords are left out. */
    static String convert(String markup, NoteBuilder note, Sink sink, ItemBudget budget) {
        Element body = BoundedHtml.parse(PasswordMarkup.remove(repairNesting(markup)), budget)
                .body();
        if (budget.isExceeded()) {
            note.markCut(ItemBudget.describeLimit());
        }
        String lastAddress = "";
        for (Element element : body.getAllElements()) {
            String style = element.attr("style").replace(" ", "");
            if (element.nameIs("en-crypt")) {
                reportEncrypted(sink);
                element.text("[encrypted]");
            } else if (element.nameIs("en-todo")) {
                element.prependText(toCheckbox(element.attr("checked").equals("true")));
            } else if (element.nameIs("a")) {
                // A link that is left open is copied into each block after it.
                String address = element.attr("href");
                note.addLink(address.equals(lastAddress) ? "" : address);
                lastAddress = address;
            } else if (style.contains("--en-checked:")) {
                // The text of a list item is in a block, which would start a new line.
                Element line = element.firstElementChild();
                (line != null && line.nameIs("div") ? line : element)
                        .prependText(toCheckbox(style.contains("--en-checked:true")));
            } else if (style.contains("--en-task-group:true")) {
                // This is a notice for old apps. The tasks themselves follow the content.
                element.empty();
            }
        }
        return HtmlText.of(body, NoteBuilder.MAX_TEXT);
    }

    /** Evernote may write CDATA within CDATA, which XML forbids. The inner start and the outer end are then left over. */
    private static String repairNesting(String markup) {
        return markup.stripTrailing().endsWith("]]>")
                ? markup.replace("<![CDATA[", "").replace("]]>", "")
                : markup;
    }

    static String toCheckbox(boolean isChecked) {
        return isChecked ? "[x] " : "[ ] ";
    }

    static void reportEncrypted(Sink sink) {
        sink.count("encryptedTexts");
        sink.assumed("Some text is encrypted and was left out. To import it, decrypt it in Evernote and export again.");
    }
}
