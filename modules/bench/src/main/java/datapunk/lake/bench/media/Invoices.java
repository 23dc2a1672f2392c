package datapunk.lake.bench.media;

import datapunk.lake.sample.PdfWriter;
import datapunk.lake.sample.text.TextGenerator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Distinct PDFs of two to eight pages: an invoice and its terms. */
public final class Invoices {
    /** A word that is only on the last page of each. */
    public static final String LAST_WORD = "countersigned";

    private static final int LINES = 45;

    private Invoices() {}

    /** Writes them into a folder. */
    public static List<Path> write(Path folder, int count) throws IOException {
        List<Path> files = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            files.add(Files.write(
                    folder.resolve("scan-" + i + ".pdf"),
                    PdfWriter.write(LocalDate.of(2015, 1, 1).plusDays(i % 3650), writePages(i))));
        }
        return files;
    }

    private static String[] writePages(int number) {
        TextGenerator words = LongStream.iterate(1000L * number, seed -> seed + 1)
                .mapToObj(TextGenerator::new)
                .filter(Invoices::isLatin)
                .findFirst()
                .orElseThrow();
        var pages = new String[words.length(2, 9)];
        for (int page = 0; page < pages.length; page++) {
            var text = new StringBuilder("Invoice INV" + (100_000 + number) + "\tPage " + (page + 1) + "\n\n");
            for (int line = 0; line < LINES; line++) {
                words.words(page == 0 ? 4 : 10, text);
                text.append(page == 0 ? "\tEUR " + words.number(900) + ".50\n" : "\n");
            }
            pages[page] = text + (page == pages.length - 1 ? LAST_WORD : "");
        }
        return pages;
    }

    /** The font has no other letters. */
    private static boolean isLatin(TextGenerator words) {
        var text = new StringBuilder();
        words.words(50, text);
        return text.chars().allMatch(c -> c < 256);
    }
}
