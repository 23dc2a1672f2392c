package datapunk.lake.acceptance.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** A downloaded export of a whole account, with its files by name. */
public record ExportedZip(Path file, Map<String, byte[]> entries) {
    public static ExportedZip download(LakeUnderTest lake, String query, Path file) throws Exception {
        var media = new MediaLake(lake);
        HttpResponse<byte[]> response = media.send(lake.request("/api/export" + query));
        assertEquals(200, response.statusCode(), () -> new String(response.body(), UTF_8));
        assertEquals(
                "application/zip", response.headers().firstValue("Content-Type").orElseThrow());
        return read(Files.write(file, response.body()));
    }

    public static ExportedZip read(Path file) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        try (var zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                entries.put(entry.getName(), zip.getInputStream(entry).readAllBytes());
            }
        }
        return new ExportedZip(file, entries);
    }

    /** The lines of a file between its first and its last. */
    public List<String> lines(String name) {
        List<String> lines = new String(entries.get(name), UTF_8).lines().toList();
        return lines.subList(1, lines.size() - 1);
    }

    /** The names of the files that contain a text. */
    public List<String> find(String text) {
        return entries.keySet().stream()
                .filter(name -> new String(entries.get(name), UTF_8).contains(text))
                .toList();
    }

    /** A valid ZIP file with changed entries. */
    public Path rewrite(Path target, Consumer<Map<String, byte[]>> change) throws IOException {
        Map<String, byte[]> changed = new LinkedHashMap<>(entries);
        change.accept(changed);
        return Files.write(target, MediaLake.zip(ZipEntry.DEFLATED, changed));
    }
}
