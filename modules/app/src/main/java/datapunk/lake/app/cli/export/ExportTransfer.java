package datapunk.lake.app.cli.export;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.client.ExportClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import io.vertx.core.json.JsonObject;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/** Copies a download to a file or to standard output. A file gets its name only when it is complete. */
final class ExportTransfer {
    private static final long PROGRESS_NANOS = 500_000_000;

    private final ExportClient client;
    private final ExportClient.Download download;

    ExportTransfer(ExportClient client, ExportClient.Download download) {
        this.client = client;
        this.download = download;
    }

    String fileName() {
        return download.fileName();
    }

    void print() {
        byte[] buffer = new byte[1 << 16];
        for (int length = read(buffer); length >= 0; length = read(buffer)) {
            System.out.write(buffer, 0, length);
            if (System.out.checkError()) {
                throw new CommandException("Cannot write to standard output. The export is incomplete.");
            }
        }
    }

    /** Saves the download, which only its owner can read. Returns the file, its size and its counts. */
    JsonObject save(Path file, boolean replace, Terminal terminal) {
        if (Files.exists(file) && (!replace || !Files.isRegularFile(file))) {
            throw new CommandException(file + " exists. Choose another name, or add --force to replace a file.");
        }
        try {
            Path part = Files.createTempFile(file.getParent(), "lake-export-", ".part");
            part.toFile().deleteOnExit();
            try {
                long bytes = write(part, terminal);
                Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
                var result = JsonObject.of("file", file.toString(), "bytes", bytes);
                client.findProgress(download).ifPresent(progress -> {
                    result.put("records", progress.getLong("records"));
                    result.put("files", progress.getLong("files") - progress.getLong("omittedFiles"));
                    result.put("omittedFiles", progress.getLong("omittedFiles"));
                });
                return result;
            } finally {
                terminal.finish();
                Files.deleteIfExists(part);
            }
        } catch (IOException e) {
            String why = switch (e) {
                case NoSuchFileException _ -> "its folder does not exist";
                case AccessDeniedException _ -> "permission denied";
                default -> e.getMessage();
            };
            throw new CommandException("Cannot write " + file + ": " + why + ". Nothing was saved.");
        }
    }

    private long write(Path part, Terminal terminal) throws IOException {
        try (var out = new FileOutputStream(part.toFile())) {
            byte[] buffer = new byte[1 << 16];
            long shown = System.nanoTime();
            for (int length = read(buffer); length >= 0; length = read(buffer)) {
                out.write(buffer, 0, length);
                if (System.nanoTime() - shown > PROGRESS_NANOS) {
                    client.findProgress(download).ifPresent(progress -> terminal.progress(describe(progress)));
                    shown = System.nanoTime();
                }
            }
            out.getFD().sync();
        }
        return Files.size(part);
    }

    private int read(byte[] buffer) {
        try {
            return download.body().read(buffer);
        } catch (IOException _) {
            String why = client.findProgress(download)
                    .map(progress -> progress.getString("problem"))
                    .orElse("The connection to the lake was lost.");
            throw new CommandException("The export did not finish. " + why);
        }
    }

    /** The counts of a progress or a result in words. */
    static String describe(JsonObject counts) {
        List<String> parts = new ArrayList<>();
        if (counts.containsKey("records")) {
            parts.add(count(counts, "records", "totalRecords"));
        }
        if (counts.getLong("totalFiles", counts.getLong("files", 0L)) > 0) {
            parts.add(count(counts, "files", "totalFiles"));
        }
        parts.add(TextFormat.bytes(counts.getLong("bytes")));
        return String.join(", ", parts);
    }

    private static String count(JsonObject counts, String name, String total) {
        return counts.containsKey(total)
                ? TextFormat.number(counts.getLong(name)) + " of " + TextFormat.number(counts.getLong(total)) + " "
                        + name
                : TextFormat.number(counts.getLong(name), name.substring(0, name.length() - 1));
    }
}
