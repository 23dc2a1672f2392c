package datapunk.lake.formats.outlook.convert;

import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.mapi.MapiProperty;
import datapunk.lake.formats.outlook.mapi.MapiValue;
import datapunk.lake.formats.text.HtmlText;
import java.io.IOException;

/** The text of an item, as plain text and as HTML. Either can be empty. */
public record ItemBody(String plain, String html) {
    /** Reads both forms. RTF gives the one that the item does not store by itself. */
    static ItemBody read(MapiProperties item) throws IOException {
        String plain = item.readBody(MapiProperty.BODY, MapiProperty.REPORT_TEXT);
        String html = item.readBody(MapiProperty.HTML_BODY);
        if (!html.isEmpty() || !item.has(MapiProperty.RTF_BODY)) {
            return new ItemBody(plain, html);
        }
        ItemBody rich = RichTextBody.read(item.readBytes(MapiProperty.RTF_BODY), item.getBudget());
        return new ItemBody(plain.isEmpty() ? rich.plain() : plain, rich.html());
    }

    /** Reads the text of an item that has no use for HTML. */
    public static String readPlain(MapiProperties item) throws IOException {
        String plain = item.readBody(MapiProperty.BODY);
        ItemBody body = plain.isEmpty() ? read(item) : new ItemBody(plain, "");
        String text =
                body.plain().isEmpty() ? HtmlText.of(body.html(), MapiValue.MAX_BYTES, item.getBudget()) : body.plain();
        item.getBudget().check();
        return text.replace("\r\n", "\n");
    }
}
