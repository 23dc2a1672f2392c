package datapunk.lake.backup.files;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Reads a list of files, one JSON object per line, without holding it in memory. The files in folders come first, ordered
 * by their source, so that two lists can be merged.
 */
public final class FileList implements Closeable {
    private final Iterator<ListedFile> rest;
    private final Closeable source;
    private Optional<ListedFile> head = Optional.empty();

    private FileList(Iterator<ListedFile> rest, Closeable source) {
        this.rest = rest;
        this.source = source;
    }

    /** Reads a stream, which is closed with the list. */
    public static FileList read(InputStream in) {
        var reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        return new FileList(reader.lines().map(ListedFile::parse).iterator(), reader);
    }

    /** A list that is in memory. */
    public static FileList of(List<ListedFile> files) {
        return new FileList(files.iterator(), () -> {});
    }

    private Optional<ListedFile> peek() throws IOException {
        try {
            if (head.isEmpty() && rest.hasNext()) {
                head = Optional.of(rest.next());
            }
            return head;
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    /** Passes on all remaining files. */
    public void forEach(OrderedWork.Receiver<ListedFile> receiver) throws IOException {
        for (Optional<ListedFile> file = peek(); file.isPresent(); file = peek()) {
            head = Optional.empty();
            receiver.accept(file.get());
        }
    }

    /** Skips to the file of this source, if the list has one. Sources must be asked for in their order. */
    public Optional<ListedFile> seek(String wanted) throws IOException {
        while (peek().filter(file -> file.isInPlace() && file.source().compareTo(wanted) < 0)
                .isPresent()) {
            head = Optional.empty();
        }
        return head.filter(file -> file.source().equals(wanted));
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
