package datapunk.lake.formats.text;

import datapunk.lake.formats.limit.ItemBudget;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.NodeFilter;

/** The text that a person sees of HTML: a line for each block, without styles, scripts and what is hidden. */
public final class HtmlText implements NodeFilter {
    private final StringBuilder text = new StringBuilder();
    private final int most;

    private HtmlText(int most) {
        this.most = most;
    }

    /**
     * The text of HTML, or of its beginning if the budget is exceeded afterwards.
     *
     * @param most length from which on the rest is left out, in characters
     */
    public static String of(String html, int most, ItemBudget budget) {
        return of(BoundedHtml.parse(html, budget).body(), most);
    }

    /** The same for HTML that is already parsed. */
    public static String of(Element html, int most) {
        var visible = new HtmlText(most);
        html.filter(visible);
        return visible.text.toString().strip();
    }

    /** Whether a text that may be either looks like HTML. */
    public static boolean isLikely(String text) {
        int tag = text.indexOf('<');
        return tag >= 0 && (text.indexOf("</", tag) >= 0 || text.indexOf("<br", tag) >= 0);
    }

    @Override
    public FilterResult head(Node node, int depth) {
        if (text.length() > most) {
            return FilterResult.STOP;
        }
        if (node instanceof TextNode words) {
            add(words.getWholeText());
        } else if (node instanceof Element element) {
            if (isHidden(element)) {
                return FilterResult.SKIP_ENTIRELY;
            }
            if (element.isBlock() || element.normalName().equals("br")) {
                newLine();
            }
        }
        return FilterResult.CONTINUE;
    }

    @Override
    public FilterResult tail(Node node, int depth) {
        if (node instanceof Element element && element.isBlock()) {
            newLine();
        }
        return FilterResult.CONTINUE;
    }

    private static boolean isHidden(Element element) {
        return switch (element.normalName()) {
            case "style", "script", "title", "head" -> true;
            default -> element.attr("style").replace(" ", "").contains("display:none");
        };
    }

    private void newLine() {
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ' ') {
            end--;
        }
        text.setLength(end);
        if (end > 0 && text.charAt(end - 1) != '\n') {
            text.append('\n');
        }
    }

    /** Adds words, with one blank in place of any white space, and without characters that nobody sees. */
    private void add(String words) {
        for (int i = 0; i < words.length(); i++) {
            char c = words.charAt(i);
            boolean afterWord = !text.isEmpty() && text.charAt(text.length() - 1) > ' ';
            if (c <= ' ' || c == '\u00a0') {
                text.append(afterWord ? " " : "");
            } else if (!isInvisible(c, afterWord)) {
                text.append(c);
            }
        }
    }

    /** Soft hyphens and the like; some join letters, but mails fill lines with them. */
    private static boolean isInvisible(char c, boolean afterWord) {
        return c == '\u00ad' || c == '\u200b' || c == '\ufeff' || (c == '\u200c' || c == '\u034f') && !afterWord;
    }
}
