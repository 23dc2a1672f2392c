package datapunk.lake.media.document;

import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.text.BoundedHtml;
import java.util.Set;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;
import org.jsoup.select.NodeVisitor;

/** Collects the visible text of one part of an office file or e-book, with its lines and cells. */
final class MarkupText implements MarkupCursor.Visitor {
    private static final Set<String> CELLS = Set.of("tc", "table-cell", "td", "th");
    private static final Set<String> ROWS = Set.of("tr", "table-row");
    private static final Set<String> LINES = Set.of(
            "p h br cr line-break footer-decl header-decl comment cm div li dt dd blockquote pre caption h1 h2 h3 h4 h5 h6"
                    .split(" "));
    private static final Set<String> GAPS = Set.of("tab", "ptab", "note-citation", "creator", "date", "pt");

    /** These begin in the middle of a line. */
    private static final Set<String> INSERTIONS = Set.of("note", "annotation", "txbxContent", "text-box", "frame");

    /** Deleted text, copies for older programs, readings of Japanese words, and markup with text of its own. */
    private static final Set<String> SKIPPED = Set.of(
            "Fallback moveFrom rt rPh ruby-text numCache tracked-changes automatic-styles styles scripts binary-data head script style"
                    .split(" "));

    /** The only elements of Microsoft's formats whose text is shown: runs, labels of charts, and comments on slides. */
    private static final Set<String> RUNS = Set.of("t", "v", "text");

    private final PageCollector pages;
    private final Dialect dialect;
    private int skipped;
    private int cells;
    private boolean isInRun;

    /** The kind of markup, with the element that ends a page. */
    enum Dialect {
        MICROSOFT(""),
        OPEN_DOCUMENT("page"),
        OPEN_SPREADSHEET("table"),
        HTML("");

        private final String page;

        Dialect(String page) {
            this.page = page;
        }
    }

    private MarkupText(PageCollector pages, Dialect dialect) {
        this.pages = pages;
        this.dialect = dialect;
    }

    /** Adds the text of some markup, and returns whether it was whole. */
    static boolean add(String markup, Dialect dialect, PageCollector pages) {
        var text = new MarkupText(pages, dialect);
        if (dialect != Dialect.HTML) {
            return MarkupCursor.visit(markup, text);
        }
        var budget = new ItemBudget();
        text.visitHtml(markup, budget);
        return !budget.isExceeded();
    }

    /** The pages of e-books are often not well-formed, and use the entities of HTML. */
    private void visitHtml(String html, ItemBudget budget) {
        BoundedHtml.parse(html, html.contains("xmlns") ? Parser.xmlParser() : Parser.htmlParser(), budget)
                .traverse(new NodeVisitor() {
                    @Override
                    public void head(Node node, int depth) {
                        if (node instanceof Element element) {
                            enter(element.normalName());
                        } else if (node instanceof TextNode piece) {
                            text(piece.getWholeText());
                        }
                    }

                    @Override
                    public void tail(Node node, int depth) {
                        if (node instanceof Element element) {
                            end(element.normalName());
                        }
                    }
                });
    }

    @Override
    public void start(String name, MarkupCursor cursor) {
        enter(name);
    }

    private void enter(String name) {
        boolean isBlock = dialect == Dialect.HTML && LINES.contains(name);
        if (skipped == 0 && (isBlock || INSERTIONS.contains(name))) {
            pages.add(" ");
        }
        skipped += SKIPPED.contains(name) ? 1 : 0;
        cells += CELLS.contains(name) ? 1 : 0;
        isInRun = RUNS.contains(name);
    }

    @Override
    public void end(String name) {
        if (skipped == 0) {
            pages.add(findSeparator(name));
        }
        skipped -= SKIPPED.contains(name) ? 1 : 0;
        cells -= CELLS.contains(name) ? 1 : 0;
        isInRun = false;
    }

    @Override
    public void text(String text) {
        if (skipped == 0 && (isInRun || dialect != Dialect.MICROSOFT)) {
            pages.add(text.replace('\n', ' '));
        }
    }

    /** The cells of a row stay on one line, so that a password is masked after its label. */
    private String findSeparator(String element) {
        if (element.equals(dialect.page)) {
            return "\f";
        }
        if (ROWS.contains(element) || (LINES.contains(element) && cells == 0)) {
            return "\n";
        }
        if (CELLS.contains(element) || LINES.contains(element) || GAPS.contains(element)) {
            return "\t";
        }
        return switch (element) {
            case "s" -> dialect == Dialect.HTML ? "" : "\t";
            case "title", "desc" -> " ";
            case "noBreakHyphen" -> "-";
            default -> "";
        };
    }
}
