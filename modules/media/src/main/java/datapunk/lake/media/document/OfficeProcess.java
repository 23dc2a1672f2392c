package datapunk.lake.media.document;

import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.media.image.Decoder;
import io.vertx.core.json.JsonArray;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.commons.io.IOUtils;

/** Reads a large office or RTF file in a process of its own, so that no attachment can fill the lake's heap. */
final class OfficeProcess {
    private static final int MAX_BYTES_IN_HEAP = 3 << 20;

    private OfficeProcess() {}

    /** Reads the file in the current folder, given its type and the limit. */
    static void main(String[] arguments) throws IOException {
        Extraction read =
                read(Path.of(DocumentTools.INPUT), FileType.valueOf(arguments[0]), Integer.parseInt(arguments[1]));
        Files.write(
                Path.of(DocumentTools.OUTPUT),
                new JsonArray()
                        .add(read.state().name())
                        .add(read.text())
                        .add(read.pages())
                        .add(read.truncated())
                        .add(read.created())
                        .encode()
                        .getBytes(StandardCharsets.UTF_8));
    }

    /** Reads a small file in this process, because starting Java takes much longer. */
    static Extraction extract(Path folder, FileType type, int limit, Duration timeLimit) throws IOException {
        Path file = folder.resolve(DocumentTools.INPUT);
        if (Files.size(file) <= MAX_BYTES_IN_HEAP && !(isZip(file) && isLargeInside(file))) {
            return read(file, type, limit);
        }
        String classPath = Pattern.compile(File.pathSeparator)
                .splitAsStream(System.getProperty("java.class.path"))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        command.addAll(List.of("-cp", classPath, OfficeProcess.class.getName(), type.name(), Integer.toString(limit)));
        Decoder.Exit exit = Decoder.run(command, folder, timeLimit, true);
        if (!exit.succeeded()) {
            return Extraction.withoutText(Extraction.explain(exit));
        }
        var read = new JsonArray(Files.readString(folder.resolve(DocumentTools.OUTPUT)));
        return new Extraction(
                TextState.valueOf(read.getString(0)),
                read.getString(1),
                read.getInteger(2),
                read.getBoolean(3),
                read.getInstant(4));
    }

    private static Extraction read(Path file, FileType type, int limit) throws IOException {
        return isZip(file) ? OfficeExtractor.extract(file, type, limit) : RichTextExtractor.extract(file, limit);
    }

    private static boolean isZip(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.read() == 'P';
        }
    }

    /** Unpacks the parts to measure them, because the sizes in the directory may be false. */
    private static boolean isLargeInside(Path file) {
        long left = MAX_BYTES_IN_HEAP;
        try (var zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                try (InputStream in = zip.getInputStream(entry)) {
                    left -= IOUtils.skip(in, left);
                }
            }
            return left == 0 || zip.stream().map(ZipEntry::getName).distinct().count() < zip.size();
        } catch (IOException | IllegalArgumentException _) {
            return true;
        }
    }
}
