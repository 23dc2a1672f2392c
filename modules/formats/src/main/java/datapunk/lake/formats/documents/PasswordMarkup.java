package datapunk.lake.formats.documents;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.parser.Parser;

/**
 * Takes {@link PasswordTables} out of HTML and the XML of office files, where tags say exactly where a table ends. The
 * text from the header to that end goes. All tags stay, so that the rest reads as before.
 */
public final class PasswordMarkup {
    private static final Pattern TAG = Pattern.compile("<(/?)(?:\\w++:)?([^\\s/<>]*+)[^<>]*+>");
    private static final List<String> ROW_TAGS = List.of(":tr", "<tr", "<TR", "table-row", "Row>");

    private final StringBuilder kept = new StringBuilder();
    private final StringBuilder cell = new StringBuilder();
    private final List<String> cells = new ArrayList<>();
    private int rowStart;
    private int depth;

    /** The depth of the table whose text is being left out, or 0. */
    private int secretDepth;

    private PasswordMarkup() {}

    /** Returns the markup without the text of such tables. */
    public static String remove(String markup) {
        return ROW_TAGS.stream().anyMatch(markup::contains) ? new PasswordMarkup().filter(markup) : markup;
    }

    private String filter(String markup) {
        int from = 0;
        for (Matcher tag = TAG.matcher(markup); tag.find(); from = tag.end()) {
            addText(markup.substring(from, tag.start()));
            switch (tag.group(2).toLowerCase(Locale.ROOT)) {
                case "tc", "td", "th", "table-cell", "cell" -> endCell();
                case "tr", "table-row", "row" -> endRow();
                case "tbl", "table" -> crossTableTag(tag);
                default -> {}
            }
            kept.append(markup, tag.start(), tag.end());
        }
        addText(markup.substring(from));
        return kept.toString();
    }

    private void addText(String text) {
        if (secretDepth == 0) {
            kept.append(text);
            cell.append(depth > 0 ? text : "");
        }
    }

    private void crossTableTag(Matcher tag) {
        endRow();
        if (!tag.group(1).isEmpty()) {
            secretDepth = depth == secretDepth ? 0 : secretDepth;
            depth = Math.max(0, depth - 1);
        } else if (!tag.group().endsWith("/>")) {
            depth++;
        }
    }

    private void endCell() {
        if (!cell.isEmpty()) {
            cells.add(cell.indexOf("&") < 0 ? cell.toString() : Parser.unescapeEntities(cell.toString(), false));
            cell.setLength(0);
        }
    }

    private void endRow() {
        endCell();
        if (cells.stream().anyMatch(PasswordTables::mentionsPasswords)) {
            List<String> row = PasswordTables.clean(cells.stream());
            secretDepth = PasswordTables.isHeader(row) ? depth : 0;
            if (secretDepth > 0 || PasswordTables.isLabelledPassword(row)) {
                Matcher tags = TAG.matcher(kept.substring(rowStart));
                kept.setLength(rowStart);
                tags.results().forEach(tag -> kept.append(tag.group()));
            }
        }
        cells.clear();
        rowStart = kept.length();
    }
}
