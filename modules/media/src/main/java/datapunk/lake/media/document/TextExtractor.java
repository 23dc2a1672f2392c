package datapunk.lake.media.document;

import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.documents.DocumentText;
import datapunk.lake.media.image.Decoder;
import datapunk.lake.media.image.Renderer;
import java.io.BufferedInputStream;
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
import java.util.Optional;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BoundedInputStream;

/** Reads the text of a file, with the program that its first bytes call for. Blocks. Thread-safe. */
record TextExtractor(DocumentTools tools) {
    /** The most characters of one file. */
    static final int MAX_CHARS = 1_000_000;

    private static final int HEAD_BYTES = 4096;
    private static final int BUFFER_CHARS = 1 << 15;
    private static final int MAX_SIGNATURE_OFFSET = 1024;
    private static final String OLE = "\u00d0\u00cf\u0011\u00e0";
    private static final String PDF_OPTIONS = "-layout -htmlmeta -enc UTF-8";
    private static final Duration GROUP_TIME = Duration.ofSeconds(10);
    private static final String TEXT_START = "<body>\n<pre>\n";
    private static final String TEXT_END = "</pre>\n</body>\n</html>\n";

    /** Reads at most {@code limit} characters of {@link DocumentTools#INPUT} in a folder. Plain text is left out if its item has it. */
    Extraction extract(Path folder, FileType type, int limit, boolean isItem) throws IOException {
        Path file = folder.resolve(DocumentTools.INPUT);
        ContentHead head;
        try (InputStream in = Files.newInputStream(file)) {
            head = new ContentHead(in.readNBytes(HEAD_BYTES));
        }
        String start = head.latin1(MAX_SIGNATURE_OFFSET);
        if (start.startsWith("PK\3\4") || start.startsWith("{\\rtf")) {
            return OfficeProcess.extract(folder, type, limit, tools.timeLimit());
        }
        if (start.startsWith(OLE)) {
            return readLegacy(folder, type, limit);
        }
        if (start.startsWith("%PDF") || (type == FileType.PDF && start.contains("%PDF-"))) {
            return readPdf(folder, limit);
        }
        try (InputStream in = Files.newInputStream(file)) {
            DocumentText plain = DocumentText.read(head, in);
            if (plain.isSecret()) {
                return Extraction.withoutText(TextState.SECRET);
            }
            if (type == FileType.PDF || (plain.text().isEmpty() && plain.type().startsWith("application/"))) {
                return Extraction.withoutText(TextState.DAMAGED);
            }
            boolean isCut = plain.text().length() >= DocumentText.LONGEST - 1;
            return isItem && !plain.text().isEmpty()
                    ? new Extraction(TextState.READY, null, 0, isCut, null)
                    : new PageCollector(limit).add(plain.text()).cutIf(isCut).finish(FileType.TEXT, null);
        }
    }

    /** Without its layout, a form is read by columns, which parts a password from its label. */
    private Extraction readPdf(Path folder, int limit) throws IOException {
        if (!tools.has("pdftotext")) {
            return Extraction.withoutText(TextState.NEEDS_POPPLER);
        }
        Decoder.Exit exit = tools.run(folder, true, "pdftotext", PDF_OPTIONS + " file -");
        return readOutput(folder.resolve(DocumentTools.OUTPUT), exit, limit);
    }

    /** Converts several PDFs in one shell, which saves three processes for each. It gives up early on a slow one. */
    void prepare(Path folder, List<String> names) throws IOException {
        if (names.size() > 1 && tools.has("pdftotext")) {
            new DocumentTools(tools.programs(), GROUP_TIME)
                    .runScript(
                            folder,
                            true,
                            "ulimit -t 2; for f; do \"$0\" " + PDF_OPTIONS + " $f - >$f.txt 2>/dev/null; done",
                            "pdftotext",
                            names);
        }
    }

    /** Returns the text of a file that {@link #prepare} has converted to its end. */
    Optional<Extraction> readPrepared(Path file, int limit) throws IOException {
        Path output = file.resolveSibling(file.getFileName() + ".txt");
        return Files.exists(output) && Renderer.endsWith(output, "\f" + TEXT_END)
                ? Optional.of(readOutput(output, new Decoder.Exit(true, false, ""), limit))
                : Optional.empty();
    }

    private static Extraction readOutput(Path output, Decoder.Exit exit, int limit) throws IOException {
        var pages = new PageCollector(limit);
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
        return check(exit, pages.cutIf(!exit.succeeded()).finish(FileType.PDF, created));
    }

    private Extraction readLegacy(Path folder, FileType type, int limit) throws IOException {
        String program = type == FileType.SPREADSHEET ? "xls2csv" : type == FileType.PRESENTATION ? "catppt" : "catdoc";
        if (!tools.has(program)) {
            return Extraction.withoutText(TextState.NEEDS_CATDOC);
        }
        Decoder.Exit exit = tools.run(folder, true, program, (program.equals("catdoc") ? "-w " : "") + "-d utf-8 file");
        try (InputStream in = Files.newInputStream(folder.resolve(DocumentTools.OUTPUT))) {
            String text = new String(in.readNBytes(4 * limit), StandardCharsets.UTF_8);
            if (text.isBlank() && isEncryptedZip(folder.resolve(DocumentTools.INPUT))) {
                return Extraction.withoutText(TextState.ENCRYPTED);
            }
            var pages = type == FileType.SPREADSHEET
                    ? new PageCollector(limit).addCsv(text)
                    : new PageCollector(limit).add(text);
            // catppt leaves out text boxes, and none of these programs reports all files that it cannot read.
            pages.cutIf(in.read() >= 0 || !exit.succeeded() || type == FileType.PRESENTATION);
            Extraction read = check(exit, pages.finish(type == FileType.SPREADSHEET ? type : FileType.WORD, null));
            return read.state() == TextState.EMPTY ? Extraction.withoutText(TextState.UNSUPPORTED) : read;
        }
    }

    /** Office wraps a current file with a password in its old format, whose directory has entries of 128 bytes. */
    private static boolean isEncryptedZip(Path file) throws IOException {
        try (var in = new BufferedInputStream(Files.newInputStream(file))) {
            for (byte[] entry = in.readNBytes(128); entry.length > 0; entry = in.readNBytes(128)) {
                if (new String(entry, StandardCharsets.UTF_16LE).startsWith("EncryptedPackage")) {
                    return true;
                }
            }
            return false;
        }
    }

    /** What a program has printed before it failed is kept. */
    private static Extraction check(Decoder.Exit exit, Extraction read) {
        boolean hasFailed = !exit.succeeded()
                || (read.pages() == 0 && !exit.errors().isEmpty())
                || exit.errors().contains("encrypted");
        return hasFailed && read.state() == TextState.EMPTY ? Extraction.withoutText(Extraction.explain(exit)) : read;
    }
}
