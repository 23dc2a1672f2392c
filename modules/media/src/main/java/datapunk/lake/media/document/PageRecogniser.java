package datapunk.lake.media.document;

import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.media.image.Decoder;
import datapunk.lake.model.DividedWord;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Recognises the text of pages with Tesseract, which only ever gets images that the lake's decoders have made. Blocks. */
record PageRecogniser(DocumentTools tools, Path folder, String languages) {
    /** About 300 dots per inch on A4. */
    private static final int PAGE_PIXELS = 3500;

    private static final int SURE = 60;
    private static final Pattern WORD_CONFIDENCE = Pattern.compile("(?m)^5(?:\t\\d+){9}\t(\\d++)[.\\d]*+\t\\S");
    private static final Pattern ROTATION = Pattern.compile("Rotate: (90|180|270)");
    private static final Pattern PGM_HEADER = Pattern.compile("P5\\s(\\d{1,4})\\s(\\d{1,4})\\s255\\s");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]{3,}+");
    private static final Pattern LINE_END = Pattern.compile("(?<![:\n])\n");

    /** A text, and how many of its words are certain and uncertain. */
    private record Reading(String text, long sure, long unsure) {}

    /** Reads a page of the PDF in the folder. One from which secrets were left out keeps its text, or they would return. */
    String readPage(int page) throws IOException {
        run("pdftotext", "-layout -nopgbrk -enc UTF-8 -f " + page + " -l " + page + " file -");
        String printed = readFile(DocumentTools.OUTPUT);
        Extraction layer = new PageCollector(TextExtractor.MAX_CHARS)
                .add(DividedWords.join(printed))
                .finish(FileType.PDF, null);
        if (layer.truncated() || layer.state() == TextState.SECRET) {
            return printed;
        }
        return merge(
                layer.splitPages().getFirst(), DividedWords.join(readUpright(page)), GarbledText.isGarbled(printed));
    }

    /**
     * The text layer is more reliable, so it stays, and recognition adds the lines that have further words. A label stays
     * above its value, which masking needs. Of a garbled layer, the lines go in which recognition confirms no word.
     */
    static String merge(String layer, String recognised, boolean isGarbled) {
        Set<String> seen = listWords(recognised);
        List<String> lines = new ArrayList<>(layer.lines()
                .filter(line -> !isGarbled || seen.isEmpty() || !Collections.disjoint(listWords(line), seen))
                .toList());
        Set<String> known = listWords(String.join("\n", lines));
        for (String passage : LINE_END.split(recognised, -1)) {
            Set<String> words = listWords(passage);
            if (words.isEmpty() || !known.containsAll(words)) {
                lines.add(passage);
            }
        }
        return String.join("\n", lines);
    }

    private static Set<String> listWords(String text) {
        return WORD.matcher(DividedWord.removeJoints(text).toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    private String readUpright(int page) throws IOException {
        run(
                "pdftoppm",
                "-gray -cropbox -singlefile -scale-to " + PAGE_PIXELS + " -f " + page + " -l " + page + " file page");
        Reading first = read("page.pgm");
        if (first.sure() > 2 * first.unsure()) {
            return first.text();
        }
        tools.run(folder, true, "tesseract", "page.pgm - --dpi 300 --psm 0 -c min_characters_to_try=10");
        var rotation = ROTATION.matcher(readFile(DocumentTools.OUTPUT));
        if (!rotation.find()) {
            return first.text();
        }
        for (int degrees = Integer.parseInt(rotation.group(1)); degrees > 0; degrees -= 90) {
            turnRight(folder.resolve("page.pgm"));
        }
        Reading turned = read("page.pgm");
        return (turned.sure() > first.sure() ? turned : first).text();
    }

    /** Reads an upright image in the folder. */
    String readImage(Path image) throws IOException {
        return read(image.getFileName().toString()).text();
    }

    /** Mode 4 reads across columns, which keeps a password beside its label. */
    private Reading read(String image) throws IOException {
        run(
                "tesseract",
                image + " read --psm 4 -l " + languages + " -c tessedit_create_txt=1 -c tessedit_create_tsv=1");
        List<Boolean> words = WORD_CONFIDENCE
                .matcher(readFile("read.tsv"))
                .results()
                .map(word -> Integer.parseInt(word.group(1)) >= SURE)
                .toList();
        int sure = Collections.frequency(words, true);
        return new Reading(sure == 0 ? "" : readFile("read.txt"), sure, words.size() - sure);
    }

    private String readFile(String name) throws IOException {
        return new String(Files.readAllBytes(folder.resolve(name)), StandardCharsets.UTF_8);
    }

    private void run(String program, String arguments) throws IOException {
        if (!tools.has(program)) {
            throw DocumentPages.POPPLER_MISSING.exception();
        }
        Decoder.Exit exit = tools.run(folder, true, program, arguments);
        if (!exit.succeeded()) {
            throw exit.fault().exception();
        }
    }

    private static void turnRight(Path image) throws IOException {
        byte[] bytes = Files.readAllBytes(image);
        var header = PGM_HEADER.matcher(new String(bytes, 0, Math.min(bytes.length, 32), StandardCharsets.ISO_8859_1));
        if (!header.lookingAt()) {
            throw MediaFaults.DAMAGED.exception();
        }
        int width = Integer.parseInt(header.group(1));
        byte[] row = new byte[Integer.parseInt(header.group(2))];
        try (OutputStream out = Files.newOutputStream(image)) {
            out.write(("P5\n" + row.length + " " + width + "\n255\n").getBytes(StandardCharsets.US_ASCII));
            for (int x = 0; x < width; x++) {
                for (int y = 0; y < row.length; y++) {
                    row[row.length - 1 - y] = bytes[header.end() + y * width + x];
                }
                out.write(row);
            }
        }
    }
}
