package datapunk.lake.formats.archive;

import datapunk.lake.model.export.ExportLayout;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOError;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.output.CloseShieldOutputStream;

/** Writes a file again with edits, through any nesting of zip, tar and gzip. All other bytes are copied. Used once. */
public final class FileRewriter {
    private static final int BUFFER = 128 * 1024;
    private static final int HEAD = 512;
    private static final byte[] SEPARATOR = "From - Thu Jan  1 00:00:00 1970\n".getBytes(StandardCharsets.US_ASCII);
    private static final int SEPARATOR_START = "From ".length();

    private final NavigableMap<String, FileEdit> edits;
    private final Path folder;
    private final Set<String> applied = new HashSet<>();

    /** The new bytes of an entry in a temporary file, and what to append to its name. */
    private record Changed(Path file, String suffix) {}

    /**
     * Applies these edits.
     *
     * @param edits by the paths that a {@code ContentVisitor} gets
     * @param folder for temporary files
     */
    public FileRewriter(Map<String, FileEdit> edits, Path folder) {
        this.edits = new TreeMap<>(edits);
        this.folder = folder;
    }

    /**
     * Writes the new file, and returns whether anything is left of it.
     *
     * @throws IOException also if the file is damaged, or if an edit does not fit exactly one entry
     */
    public boolean rewrite(Path file, String name, OutputStream out) throws IOException {
        boolean hasContent;
        try (InputStream in = Files.newInputStream(file)) {
            hasContent = write(name, in, Optional.of(file), out);
        } catch (IOError e) {
            throw new IOException(e.getCause());
        }
        if (applied.size() < edits.size()) {
            throw new IOException("One of its entries was not found again.");
        }
        return hasContent;
    }

    private boolean write(String path, InputStream source, Optional<Path> file, OutputStream out) throws IOException {
        var in = new BufferedInputStream(source, BUFFER);
        byte[] head = peek(in, HEAD);
        Packing packing = Packing.of(head, head.length);
        if (packing == Packing.GZIP) {
            var fast = new GzipParameters();
            fast.setCompressionLevel(Deflater.BEST_SPEED);
            fast.setBufferSize(BUFFER);
            try (var packed = new GzipCompressorOutputStream(CloseShieldOutputStream.wrap(out), fast)) {
                return write(path, new GZIPInputStream(in, BUFFER), Optional.empty(), packed);
            }
        }
        if (edits.containsKey(path)) {
            return apply(path, in, out);
        }
        if (packing == Packing.TAR) {
            return writeTar(path, in, out);
        }
        if (file.isPresent()) {
            return writeZip(path, file.get(), out);
        }
        Path zip = createFile();
        Files.copy(in, zip, StandardCopyOption.REPLACE_EXISTING);
        boolean hasContent = writeZip(path, zip, out);
        Files.delete(zip);
        return hasContent;
    }

    private static byte[] peek(BufferedInputStream in, int length) throws IOException {
        in.mark(length);
        byte[] head = in.readNBytes(length);
        in.reset();
        return head;
    }

    private Path createFile() throws IOException {
        return Files.createTempFile(folder, "entry", "");
    }

    private boolean apply(String path, BufferedInputStream in, OutputStream out) throws IOException {
        if (!applied.add(path)) {
            throw new IOException("It has several entries with the same name.");
        }
        return switch (Objects.requireNonNull(edits.get(path))) {
            case FileEdit.Remove _ -> false;
            case FileEdit.BlankEntries blank -> {
                CalendarBlanker.write(blank, in, out);
                yield true;
            }
            case FileEdit.CutEmails cut -> cut(cut.ranges(), in, out);
            case FileEdit.Replace(Path records, FileEdit.Range range) -> {
                try (InputStream lines = Files.newInputStream(records)) {
                    yield IOUtils.copyLarge(lines, out, range.start(), range.end() - range.start()) > 0;
                }
            }
        };
    }

    /** The mailbox is read to its end, so that its archive verifies the checksum. */
    private static boolean cut(List<FileEdit.Range> ranges, BufferedInputStream in, OutputStream out)
            throws IOException {
        byte[] buffer = new byte[BUFFER];
        long position = 0;
        long written = 0;
        for (FileEdit.Range range : ranges) {
            written += IOUtils.copyLarge(in, out, 0, range.start() - position, buffer);
            IOUtils.copyLarge(in, OutputStream.nullOutputStream(), 0, range.end() - range.start(), buffer);
            position = range.end();
            // An email without a separator of its own would become a part of the one before the cut.
            byte[] next = peek(in, SEPARATOR_START);
            if (next.length > 0 && !Arrays.equals(next, Arrays.copyOf(SEPARATOR, SEPARATOR_START))) {
                out.write(SEPARATOR);
            }
        }
        return written + in.transferTo(out) > 0;
    }

    private boolean isAffected(String path) {
        return edits.containsKey(path) || hasEditBelow(path + "!/");
    }

    private boolean hasEditBelow(String prefix) {
        String next = edits.ceilingKey(prefix);
        return next != null && next.startsWith(prefix);
    }

    /** Returns nothing if the entry is to be left out. */
    private Optional<Changed> change(String path, InputStream in) throws IOException {
        Path file = createFile();
        boolean isReplaced = edits.get(path) instanceof FileEdit.Replace;
        boolean hasContent;
        try (var out = new BufferedOutputStream(Files.newOutputStream(file), BUFFER)) {
            hasContent = write(path, isReplaced ? InputStream.nullInputStream() : in, Optional.empty(), out);
        }
        if (!hasContent) {
            Files.delete(file);
            return Optional.empty();
        }
        return Optional.of(new Changed(file, isReplaced ? ExportLayout.chooseSuffix(path) : ""));
    }

    /** The entry of a folder that loses files is left out, because its name may be all that remains of them. */
    private boolean writeZip(String path, Path source, OutputStream out) throws IOException {
        boolean hasContent = false;
        try (var file = SteadyFile.open(source);
                var zip = new ZipWriter(out, createFile())) {
            ZipDirectory directory = ZipDirectory.find(file);
            if (directory.isAppended()) {
                throw new IOException("It has other data before the archive.");
            }
            ZipDirectory.Entries entries = directory.entries();
            for (var next = entries.next(); next.isPresent(); next = entries.next()) {
                ZipDirectory.Entry entry = next.get();
                String inner = EntryNameCheck.joinPath(path, entry.name());
                if (entry.isFolder() ? !hasEditBelow(inner) : !isAffected(inner)) {
                    zip.copy(file, entry, entries.copyRecord());
                    hasContent |= !entry.isFolder();
                } else if (!entry.isFolder()) {
                    Optional<Changed> changed = change(inner, Zip.openEntry(file, directory, entry));
                    if (changed.isPresent()) {
                        zip.add(
                                changed.get().file(),
                                entries.copyRecord(),
                                changed.get().suffix());
                        Files.delete(changed.get().file());
                        hasContent = true;
                    }
                }
            }
            zip.finish();
        }
        return hasContent;
    }

    private boolean writeTar(String path, InputStream in, OutputStream out) throws IOException {
        boolean hasContent = false;
        var source = new TarArchiveInputStream(in, "UTF-8");
        var buffered = new BufferedOutputStream(CloseShieldOutputStream.wrap(out), BUFFER);
        try (var tar = new TarArchiveOutputStream(buffered, "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            for (TarArchiveEntry entry = source.getNextEntry(); entry != null; entry = source.getNextEntry()) {
                String inner = EntryNameCheck.joinPath(path, entry.getName());
                if (entry.isSparse()) {
                    throw new IOException("It has sparse files.");
                }
                if (entry.isDirectory() ? !hasEditBelow(inner) : !isAffected(inner)) {
                    add(tar, entry, source);
                    hasContent |= !entry.isDirectory();
                } else if (!entry.isDirectory()) {
                    Optional<Changed> changed = change(inner, source);
                    if (changed.isPresent()) {
                        add(tar, entry, changed.get());
                        hasContent = true;
                    }
                }
            }
        }
        in.transferTo(OutputStream.nullOutputStream()); // verifies the checksum of gzip
        return hasContent;
    }

    private static void add(TarArchiveOutputStream tar, TarArchiveEntry former, Changed changed) throws IOException {
        var entry = new TarArchiveEntry(former.getName() + changed.suffix());
        entry.setMode(former.getMode());
        entry.setModTime(former.getModTime());
        entry.setSize(Files.size(changed.file()));
        try (InputStream in = Files.newInputStream(changed.file(), StandardOpenOption.DELETE_ON_CLOSE)) {
            add(tar, entry, in);
        }
    }

    private static void add(TarArchiveOutputStream tar, TarArchiveEntry entry, InputStream in) throws IOException {
        tar.putArchiveEntry(entry);
        in.transferTo(tar);
        tar.closeArchiveEntry();
    }
}
