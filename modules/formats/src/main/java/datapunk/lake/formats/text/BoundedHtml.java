package datapunk.lake.formats.text;

import datapunk.lake.formats.limit.ItemBudget;
import java.io.FilterReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.Set;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.parser.Parser;
import org.jsoup.parser.StreamParser;
import org.jsoup.select.NodeFilter;
import org.jspecify.annotations.Nullable;

/**
 * Parses HTML within a budget. The length of the text is no bound, because the parser copies each open formatting
 * element, with its attributes, into every block that follows: {@code <b …><i …><p>x<p>x} grows with each paragraph.
 */
public final class BoundedHtml {
    private static final int ATTRIBUTE_BYTES = 16;

    /** What a tag costs for each element around it, because the parser searches through those. */
    private static final int LEVEL_BYTES = 8;

    private final ItemBudget budget;
    private final Set<Element> paidFor = Collections.newSetFromMap(new IdentityHashMap<>());

    private @Nullable Document document;

    private BoundedHtml(ItemBudget budget) {
        this.budget = budget;
    }

    /** Returns the document, or only its beginning if the budget is exceeded afterwards. */
    public static Document parse(String html, ItemBudget budget) {
        return parse(html, Parser.htmlParser(), budget);
    }

    /** The same with another parser. */
    public static Document parse(String markup, Parser parser, ItemBudget budget) {
        var bounded = new BoundedHtml(budget);
        try (var stream = new StreamParser(parser).parse(bounded.new PaidReader(markup), "")) {
            bounded.document = stream.document();
            Iterator<Element> closed = stream.iterator();
            while (!budget.isExceeded() && closed.hasNext()) {
                closed.next().filter(bounded::payForElement);
            }
            return stream.document();
        }
    }

    /** The parser does not announce all of its copies, so they are looked for within each element that it closes. */
    private NodeFilter.FilterResult payForElement(Node node, int depth) {
        if (node instanceof Element element && paidFor.add(element)) {
            // An element is closed only after it was copied, so one with very many attributes must end the parse at
            // once.
            long attributes = element.attributesSize();
            budget.trySpend(ItemBudget.OBJECT_BYTES
                    + ATTRIBUTE_BYTES * attributes * attributes
                    + element.attr("style").length());
            return NodeFilter.FilterResult.CONTINUE;
        }
        return depth == 0 ? NodeFilter.FilterResult.CONTINUE : NodeFilter.FilterResult.SKIP_ENTIRELY;
    }

    private long measureDepth() {
        long depth = 0;
        for (Node node = document; node != null; node = node.lastChild()) {
            depth++;
        }
        return depth;
    }

    /** Pays for texts and comments, which the parser does not announce either. It ends when the budget does. */
    private final class PaidReader extends FilterReader {
        PaidReader(String markup) {
            super(new StringReader(markup));
        }

        @Override
        public int read(char[] target, int offset, int length) throws IOException {
            int count = in.read(target, offset, length);
            long tagCost = ItemBudget.OBJECT_BYTES + LEVEL_BYTES * measureDepth();
            long cost = 0;
            for (int i = offset; i < offset + count; i++) {
                cost += target[i] == '<' ? tagCost : Character.BYTES;
            }
            return budget.trySpend(cost) ? count : -1;
        }
    }
}
