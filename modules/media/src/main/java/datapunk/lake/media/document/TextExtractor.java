package datapunk.lake.media.document;

import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.documents.DocumentText;
import datapunk.lake.formats.documents.UnmarkedUtf16;
import datapunk.lake.media.image.Decoder;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the text of a file, with the program that its first bytes call for. Blocks. Thread-safe. */
record TextExtractor(DocumentTools tools) {
    /** The most characters of one file. */
    static final int MAX_CHARS = 1_000_000;

    private static final int HEAD_BYTES = 4096;
    private static final int MAX_SIGNATURE_OFFSET = 1024;
    private static final String OLE = "\u00d0\u00cf\u0011\u00e0";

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
            return new PdfExtractor(tools).extract(folder, limit);
        }
        try (InputStream in = Files.newInputStream(file)) {
            DocumentText plain = DocumentText.read(head, in);
            if (plain.isSecret()) {
                return Extraction.withoutText(TextState.SECRET);
            }
            if (type == FileType.PDF || (plain.text().isEmpty() && plain.type().startsWith("application/"))) {
                return Extraction.withoutText(type == FileType.TEXT ? TextState.UNSUPPORTED : TextState.DAMAGED);
            }
            boolean isCut = plain.text().length() >= DocumentText.LONGEST - 1;
            // Older readers have left the item of such a file without its text.
            return isItem
                            && !plain.text().isEmpty()
                            && UnmarkedUtf16.detect(head).isEmpty()
                    ? new Extraction(TextState.READY, null, 0, isCut, null)
                    : new PageCollector(limit).add(plain.text()).cutIf(isCut).finish(FileType.TEXT, null);
        }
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
            Extraction read = pages.finish(type == FileType.SPREADSHEET ? type : FileType.WORD, null)
                    .checkAgainst(exit);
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
}
