package datapunk.lake.bus.media;

import datapunk.lake.bus.BusMessage;
import java.util.List;
import java.util.Optional;

/**
 * The progress of text extraction for one account.
 *
 * @param pending the documents whose text is about to be extracted
 * @param missingTools the Debian packages that are not installed: poppler-utils, catdoc and tesseract-ocr
 */
public record DocumentStatus(long pending, List<String> missingTools, Ocr ocr) implements BusMessage {
    /**
     * Text recognition. A screenshot counts as one page.
     *
     * @param languages Tesseract's codes, such as {@code eng}
     * @param pagesLeft also counted while it is off
     * @param secondsLeft known once some pages have been read
     */
    public record Ocr(
            boolean enabled,
            List<String> languages,
            List<String> installedLanguages,
            long pagesDone,
            long pagesLeft,
            Optional<Long> secondsLeft) {}
}
