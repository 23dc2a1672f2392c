package datapunk.lake.media.document;

import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.media.image.Decoder;
import datapunk.lake.media.image.Renderer;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BoundedInputStream;

/** Reads {@link DocumentTools#INPUT} with poppler, and checks that its text is what the pages show. Blocks. Thread-safe. */
record PdfExtractor(DocumentTools tools) {
    /** Without its layout, a form is read by columns, which parts a password from its label. */
    private static final String OPTIONS = "-layout -htmlmeta -enc UTF-8";

    private static final int BUFFER_CHARS = 1 << 15;
    private static final int MAX_ERROR_BYTES = 4096;
    private static final Duration GROUP_TIME = Duration.ofSeconds(10);
    private static final String TEXT_START = "<body>\n<pre>\n";
    private static final String TEXT_END = "</pre>\n</body>\n</html>\n";

    /** No header, stamp or request for another viewer is longer. */
    private static final int MAX_ADDED_CHARS = 3000;

    /** Nearly a page of A5 at 72 dots per inch, and a receipt at that resolution. */
    private static final long MIN_SCAN_PIXELS = 240_000;

    private static final long MIN_SMALL_SCAN_PIXELS = 60_000;

    /** A small picture is usually a logo, and long content a drawing. They count only on a page with so little text. */
    private static final int FEW_CHARS = 250;

    private static final Pattern OTHER_VIEWER = Pattern.compile("(?i)adobe|acrobat|reader|viewer");
    private static final Pattern PORTFOLIO = Pattern.compile("(?i)pdf[- ](portfolio|package|paket)");

    Extraction extract(Path folder, int limit) throws IOException {
        if (!tools.has("pdftotext")) {
            return Extraction.withoutText(TextState.NEEDS_POPPLER);
        }
        Decoder.Exit exit = tools.run(folder, true, "pdftotext", OPTIONS + " file -");
        return examine(folder, readOutput(folder.resolve(DocumentTools.OUTPUT), exit, limit), limit);
    }

    /** Converts several PDFs in one shell, which saves three processes for each. It gives up early on a slow one. */
    void prepare(Path folder, List<String> names) throws IOException {
        if (names.size() > 1 && tools.has("pdftotext")) {
            new DocumentTools(tools.programs(), GROUP_TIME)
                    .runScript(
                            folder,
                            true,
                            "ulimit -t 2; for f; do \"$0\" " + OPTIONS + " $f - >$f.txt 2>$f.err; done",
                            "pdftotext",
                            names);
        }
    }

    /** Whether {@link #prepare} has converted a file to its end. */
    static boolean isPrepared(Path file) throws IOException {
        return Files.exists(findOutput(file)) && Renderer.endsWith(findOutput(file), "\f" + TEXT_END);
    }

    /** Reads the file that was prepared under another name. */
    Extraction extractPrepared(Path folder, Path former, int limit) throws IOException {
        try (InputStream in = Files.newInputStream(former.resolveSibling(former.getFileName() + ".err"))) {
            String errors = new String(in.readNBytes(MAX_ERROR_BYTES), StandardCharsets.ISO_8859_1);
            var exit = new Decoder.Exit(true, false, errors.toLowerCase(Locale.ROOT));
            return examine(folder, readOutput(findOutput(former), exit, limit), limit);
        }
    }

    private static Path findOutput(Path file) {
        return file.resolveSibling(file.getFileName() + ".txt");
    }

    private static Extraction readOutput(Path output, Decoder.Exit exit, int limit) throws IOException {
        var pages = new PdfPages(limit);
        Instant created;
        long bytes = Math.max(0, Files.size(output) - (exit.succeeded() ? TEXT_END.length() : 0));
        try (Reader in = new InputStreamReader(
                BoundedInputStream.builder().setPath(output).setMaxCount(bytes).get(), StandardCharsets.UTF_8)) {
            char[] buffer = new char[BUFFER_CHARS];
            String first = new String(buffer, 0, IOUtils.read(in, buffer));
            int start = first.contains(TEXT_START) ? first.indexOf(TEXT_START) + TEXT_START.length() : 0;
            created = CreationDate.find(first.substring(0, start));
            pages.add(first.substring(start));
            for (int n = in.read(buffer); n > 0; n = in.read(buffer)) {
                pages.add(new String(buffer, 0, n));
            }
        }
        Extraction read = pages.finish(!exit.succeeded(), created).checkAgainst(exit);
        // Without poppler-data, the text of many Chinese, Japanese and Korean fonts is left out.
        return exit.errors().contains("missing language pack")
                ? read.withPages(TextState.NEEDS_POPPLER, read.splitPages(), false)
                : read;
    }

    /** Looks for what the text leaves out: a form or other files behind a placeholder, and scans. */
    private Extraction examine(Path folder, Extraction read, int limit) throws IOException {
        List<String> pages = read.splitPages();
        boolean isShown = read.state() == TextState.READY || read.state() == TextState.EMPTY;
        if (!isShown || pages.stream().allMatch(page -> page.length() > MAX_ADDED_CHARS)) {
            return read;
        }
        PdfBytes bytes = PdfBytes.read(folder.resolve(DocumentTools.INPUT));
        if (read.pages() == 1 && isPortfolio(bytes, pages.getFirst())) {
            return read.withPages(TextState.UNSUPPORTED, pages, false);
        }
        if (read.pages() == 1 && isDynamicForm(folder, bytes, pages.getFirst())) {
            var form = new PageCollector(limit);
            XfaForm.add(bytes.latin1(), form);
            // It has no pages, so that the viewer shows this text instead of the placeholder.
            Extraction entries = form.finish(FileType.TEXT, read.created());
            return entries.state() == TextState.EMPTY ? read.withPages(TextState.UNSUPPORTED, pages, false) : entries;
        }
        if (read.state() == TextState.EMPTY) {
            return read;
        }
        long pixels = bytes.countPixels();
        if (pixels < MIN_SMALL_SCAN_PIXELS && !bytes.mayHaveInlineScan()) {
            return read;
        }
        int maxChars = pixels < MIN_SCAN_PIXELS ? FEW_CHARS : MAX_ADDED_CHARS;
        SortedMap<Integer, Long> letters = new TreeMap<>();
        for (int i = 0; i < pages.size(); i++) {
            if (pages.get(i).length() <= maxChars) {
                letters.put(i + 1, Extraction.countLetters(pages.get(i)));
            }
        }
        return read.withScans(new ScannedPages(tools, folder).find(letters));
    }

    private static boolean isPortfolio(PdfBytes bytes, String page) {
        return PORTFOLIO.matcher(page).find()
                && OTHER_VIEWER.matcher(page).find()
                && (bytes.has("/EmbeddedFile") || bytes.latin1().isEmpty());
    }

    /** The names that mark a form may be compressed. Only poppler can then tell. */
    private boolean isDynamicForm(Path folder, PdfBytes bytes, String page) throws IOException {
        if (bytes.has("/NeedsRendering true") && bytes.has("/XFA")) {
            return true;
        }
        if (!OTHER_VIEWER.matcher(page).find() || !tools.has("pdfinfo")) {
            return false;
        }
        tools.run(folder, true, "pdfinfo", "file");
        return Files.readAllLines(folder.resolve(DocumentTools.OUTPUT), StandardCharsets.ISO_8859_1).stream()
                .anyMatch(line -> line.matches("Form: +XFA"));
    }
}
