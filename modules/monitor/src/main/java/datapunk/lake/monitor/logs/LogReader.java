package datapunk.lake.monitor.logs;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads the logs of all processes of a data folder in order of time, and continues across rotations. */
public final class LogReader {
    private final Path folder;
    private final Predicate<LogEntry> filter;

    /** Bytes read, by the first line of each file: rotation changes a file's name, and its inode gets reused. */
    private final Map<String, Long> offsets = new HashMap<>();

    /** Reads the entries that pass the filter. */
    public LogReader(Path data, Predicate<LogEntry> filter) {
        this.folder = LogFiles.folder(data);
        this.filter = filter;
    }

    private record Numbered(LogEntry entry, long number) {}

    /** The last entries, up to the limit, of those that were written since the previous call. */
    public List<LogEntry> next(int limit) throws IOException {
        var latest = new PriorityQueue<>(
                Comparator.comparing((Numbered one) -> one.entry().get("time")).thenComparingLong(Numbered::number));
        long[] count = {0};
        Consumer<LogEntry> keep = entry -> {
            if (filter.test(entry) && latest.add(new Numbered(entry, count[0]++)) && latest.size() > limit) {
                latest.remove();
            }
        };
        for (Path file : files()) {
            try (FileChannel channel = FileChannel.open(file)) {
                read(channel, keep);
            } catch (NoSuchFileException e) {
                // It is being rotated, and the next call finds it under its new name
            }
        }
        List<LogEntry> entries = new ArrayList<>();
        while (!latest.isEmpty()) {
            entries.add(latest.remove().entry());
        }
        return entries;
    }

    /** The oldest generation first. */
    private List<Path> files() throws IOException {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, "lake*.{log,log.[0-9]}")) {
            found.forEach(files::add);
        } catch (NoSuchFileException e) {
            return List.of();
        }
        files.sort(Comparator.comparingInt((Path file) -> file.toString().length())
                .thenComparing(Path::toString)
                .reversed());
        return Collections.unmodifiableList(files);
    }

    private void read(FileChannel channel, Consumer<LogEntry> entries) throws IOException {
        String firstLine = nextLine(new BufferedInputStream(Channels.newInputStream(channel)))
                .map(LogReader::text)
                .orElse("");
        long offset = offsets.getOrDefault(firstLine, 0L);
        var in = new BufferedInputStream(Channels.newInputStream(channel.position(offset)));
        Optional<LogEntry> open = Optional.empty();
        for (Optional<byte[]> line = nextLine(in); line.isPresent(); line = nextLine(in)) {
            offset += line.get().length + 1;
            String text = text(line.get());
            Optional<LogEntry> started = LogEntry.parse(text);
            if (started.isPresent()) {
                open.ifPresent(entries);
            }
            open = started.isPresent() ? started : open.map(entry -> entry.continued(text));
        }
        open.ifPresent(entries);
        offsets.put(firstLine, offset);
    }

    /** Empty at the end of the file, also if a line there is still being written. */
    private static Optional<byte[]> nextLine(InputStream in) throws IOException {
        var line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (next == '\n') {
                return Optional.of(line.toByteArray());
            }
            line.write(next);
        }
        return Optional.empty();
    }

    private static String text(byte[] line) {
        return new String(line, StandardCharsets.UTF_8);
    }
}
