package datapunk.lake.media.document;

import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.model.DividedWord;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Takes what {@code pdftotext} prints, joins the divided words of each page, and notes the pages that are garbled. */
final class PdfPages {
    /** A longer page is passed on as it is. */
    private static final int MAX_PAGE_CHARS = 200_000;

    private static final Pattern SOFT_HYPHEN = Pattern.compile("(?<=\\p{L})\u00ad(?=\\p{L})");

    private final PageCollector collector;
    private final StringBuilder page = new StringBuilder();
    private final Map<Integer, Extraction.Scan> garbled = new HashMap<>();
    private String previous = "";
    private int number = 1;

    PdfPages(int limit) {
        collector = new PageCollector(limit);
    }

    /** Adds text in which a form feed ends a page. */
    void add(String text) {
        int from = 0;
        for (int end = text.indexOf('\f'); end >= 0; end = text.indexOf('\f', from)) {
            page.append(text, from, end);
            endPage();
            from = end + 1;
        }
        page.append(text, from, text.length());
        if (page.length() > MAX_PAGE_CHARS) {
            flush();
        }
    }

    private void endPage() {
        String text = collector.isFull() ? "" : page.toString();
        page.setLength(0);
        if (GarbledText.isGarbled(text)) {
            garbled.put(number, Extraction.Scan.CERTAIN);
        }
        DividedWords.Pages joined = DividedWords.joinAcross(previous, DividedWords.join(text));
        collect(joined.first());
        previous = joined.second() + "\f";
        number++;
    }

    private void flush() {
        collect(previous + page);
        previous = "";
        page.setLength(0);
    }

    /** Some programs write every hyphen as a soft one, and others keep those that they have not used. */
    private void collect(String text) {
        collector.add(
                text.indexOf('\u00ad') < 0
                        ? text
                        : SOFT_HYPHEN
                                .matcher(text)
                                .replaceAll(DividedWord.JOINT)
                                .replace('\u00ad', '-'));
    }

    Extraction finish(boolean isCut, @Nullable Instant created) {
        flush();
        return collector.cutIf(isCut).finish(FileType.PDF, created).withScans(garbled);
    }
}
