package datapunk.lake.media.document;

import datapunk.lake.media.image.Decoder;
import datapunk.lake.media.image.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The optional programs that read documents.
 *
 * @param timeLimit for one run of a program
 */
public record DocumentTools(Map<String, Path> programs, Duration timeLimit) {
    /** The name of the document in a program's folder. */
    static final String INPUT = "file";

    static final String OUTPUT = "output";
    static final int MAX_OUTPUT_BYTES = 16 << 20;

    private static final Duration TIME_LIMIT = Duration.ofSeconds(60);
    private static final List<Map.Entry<String, String>> PACKAGES = List.of(
            Map.entry("pdftotext", "poppler-utils"),
            Map.entry("pdftoppm", "poppler-utils"),
            Map.entry("pdfimages", "poppler-utils"),
            Map.entry("pdftohtml", "poppler-utils"),
            Map.entry("pdfinfo", "poppler-utils"),
            Map.entry("catdoc", "catdoc"),
            Map.entry("catppt", "catdoc"),
            Map.entry("xls2csv", "catdoc"),
            Map.entry("tesseract", "tesseract-ocr"));

    /** Finds those in the folders of a search path. */
    public static DocumentTools in(String searchPath) {
        Map<String, Path> found = new HashMap<>();
        PACKAGES.forEach(one -> Tools.find(one.getKey(), searchPath).ifPresent(path -> found.put(one.getKey(), path)));
        return new DocumentTools(found, TIME_LIMIT);
    }

    /** Finds those on this process's {@code PATH}. */
    public static DocumentTools installed() {
        return in(Objects.requireNonNullElse(System.getenv("PATH"), ""));
    }

    /** Lists the Debian packages of the programs that are missing. */
    public List<String> listMissing() {
        return PACKAGES.stream()
                .filter(one -> !has(one.getKey()))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
    }

    boolean has(String program) {
        return programs.containsKey(program);
    }

    /** Runs an installed program within the limits for decoders. What it prints goes to {@link #OUTPUT} in its folder. */
    Decoder.Exit run(Path folder, boolean background, String program, String arguments) throws IOException {
        return runScript(folder, background, "exec \"$0\" \"$@\" >" + OUTPUT, program, List.of(arguments.split(" ")));
    }

    /** The same for a shell script, in which {@code $0} is the program. */
    Decoder.Exit runScript(Path folder, boolean background, String script, String program, List<String> arguments)
            throws IOException {
        // The shell counts the limit in blocks of 512 bytes.
        List<String> command = new ArrayList<>(List.of("OMP_THREAD_LIMIT=1", "/bin/sh", "-c"));
        command.add("ulimit -f " + MAX_OUTPUT_BYTES / 512 + "; " + script);
        command.add(Objects.requireNonNull(programs.get(program)).toString());
        command.addAll(arguments);
        return Decoder.run(command, folder, timeLimit, background);
    }
}
