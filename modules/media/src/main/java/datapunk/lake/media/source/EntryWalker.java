package datapunk.lake.media.source;

import datapunk.lake.formats.ContainerReader;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ExportFiles;
import datapunk.lake.formats.PeekableInputStream;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.SeekableContainerReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TemporaryFolders;
import datapunk.lake.formats.Workspace;
import datapunk.lake.formats.WorkspaceException;
import datapunk.lake.formats.ZippedDocument;
import datapunk.lake.formats.archive.ArchiveLimits;
import datapunk.lake.formats.archive.EntryVisitor;
import datapunk.lake.formats.archive.Packing;
import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.archive.StreamUnpacker;
import datapunk.lake.formats.archive.UnpackGuard;
import datapunk.lake.formats.archive.Zip;
import datapunk.lake.formats.archive.ZipPart;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.objects.Scratch;
import java.io.BufferedInputStream;
import java.io.IOError;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * Passes on every plain file and office file in a file, through nested archives and containers, always in the same order.
 */
public final class EntryWalker {
    /** Office files are numbered from here, because the stored numbers of plain files count their parts. */
    public static final long FIRST_OFFICE_FILE = 1L << 40;

    /** The files in a container are numbered from here, because the stored numbers count it as one plain file. */
    public static final long FIRST_CONTAINED_FILE = 1L << 50;

    private static final int SHORT_HEAD = 512;
    private static final Pattern UNSAFE = Pattern.compile("[\\x00-\\x1f\\x7f-\\x9f]|\\*$");
    private static final int GZIP_BUFFER = 128 * 1024;

    /**
     * A plain file.
     *
     * @param number its position in the walk
     * @param path inside the outer file; empty for that file itself
     * @param bytes its size, or -1 if unknown
     * @param zip its place, if it is directly in the outer zip
     * @param nested whether it is in any other kind of archive, or compressed with gzip, or in a container that cannot be read in place
     * @param container the format of the container that it is directly in
     */
    public record Entry(
            long number, String path, long bytes, Optional<ZipPart> zip, boolean nested, Optional<String> container) {
        Entry(long number, String path, long bytes, Optional<ZipPart> zip, boolean nested) {
            this(number, path, bytes, zip, nested, Optional.empty());
        }
    }

    /** Receives the files. */
    public interface Visitor {
        /** Reads a file, or a part of it. An {@link IOException} counts as damage, and the walk continues. */
        void visit(Entry entry, InputStream content) throws IOException;
    }

    private final UnpackGuard guard;
    private final Visitor visitor;
    private final Path folder;
    private final SteadyFile outer;
    private final String outerName;
    private final SourceGuard crashes;
    private long count;
    private long containedFiles = FIRST_CONTAINED_FILE;
    private long zips = FIRST_OFFICE_FILE;

    private EntryWalker(SteadyFile outer, String outerName, Path folder, SourceGuard crashes, Visitor visitor)
            throws IOException {
        this.crashes = crashes;
        this.outer = outer;
        this.outerName = outerName;
        this.folder = folder;
        this.guard = new UnpackGuard(ArchiveLimits.DEFAULT, outer.size());
        this.visitor = visitor;
    }

    /**
     * Walks a file, with temporary files in {@code folder}. Damage is skipped, because the import has reported it.
     *
     * @param name the name that the file was imported under
     */
    public static void walk(Path path, String name, Path folder, SourceGuard crashes, Visitor visitor)
            throws IOException {
        try (var file = SteadyFile.open(path)) {
            var walker = new EntryWalker(file, name, folder, crashes, visitor);
            Optional<Zip> zip = directory(file);
            if (zip.isPresent()) {
                var whole = PeekableInputStream.of(file.stream());
                var entry = new Entry(walker.zips++, "", file.size(), Optional.empty(), false);
                if (ZippedDocument.matches(whole.head())) {
                    visitor.visit(entry, whole);
                }
                zip.get().unpack(walker.guard, _ -> {}, walker.new Entries("", 1));
            } else {
                walker.dispatch(new Entry(0, "", file.size(), Optional.empty(), false), file.stream(), 0);
            }
        } catch (IOError | UncheckedIOException e) {
            throw new IOException(e.getCause());
        }
    }

    private static Optional<Zip> directory(SteadyFile file) {
        try {
            byte[] head = file.stream().readNBytes(SHORT_HEAD);
            return Packing.of(head, head.length) == Packing.ZIP
                    ? Optional.of(Zip.open(file, _ -> {}))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private void dispatch(Entry entry, InputStream content, int depth) {
        try {
            byte[] head = content.readNBytes(SHORT_HEAD);
            var whole = new PushbackInputStream(content, SHORT_HEAD);
            whole.unread(head);
            Packing packing = Packing.of(head, head.length);
            if (packing == Packing.NONE) {
                var plain = new Entry(count++, entry.path(), entry.bytes(), entry.zip(), entry.nested());
                visitPlain(plain, PeekableInputStream.of(whole));
            } else if (packing == Packing.ZIP) {
                visitZip(entry, PeekableInputStream.of(whole), depth);
            } else {
                unpack(packing, entry.path(), whole, depth);
            }
        } catch (IOException _) {
            // The import report has the damage.
        }
    }

    /** A container is passed on whole and then in parts, because earlier versions stored it as a document. */
    private void visitPlain(Entry entry, PeekableInputStream in) throws IOException {
        String name = entry.path().isEmpty() ? outerName : entry.path();
        ContainerReader reader = Containers.findReader(in.head().named(name)).orElse(null);
        if (reader == null) {
            visitor.visit(entry, in);
        } else if (entry.path().isEmpty() && !entry.nested()) {
            visitor.visit(entry, in);
            extract(reader, entry, outer, reader instanceof SeekableContainerReader);
        } else {
            Path copy = folder.resolve("container");
            requireSpace(entry);
            boolean isIntact = spool(in, copy);
            try (var file = SteadyFile.open(copy)) {
                if (isIntact) {
                    visitor.visit(entry, file.stream());
                }
                extract(reader, entry, file, false);
            } finally {
                Files.delete(copy);
            }
        }
    }

    /** A lack of space ends the walk, because it is no damage. */
    private void requireSpace(Entry entry) {
        try {
            Scratch.requireSpace(folder, entry.bytes(), "unpack " + entry.path());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void extract(ContainerReader reader, Entry container, SteadyFile file, boolean isInPlace)
            throws IOException {
        TemporaryFolders temporary =
                () -> new TemporaryFolders.SystemFolder(Files.createTempDirectory(folder, "reader"));
        var workspace = new Workspace(temporary, Workspace.FileOpener.NONE, ExportFiles.NONE, Optional.of(file));
        String path = container.path().isEmpty() ? outerName : container.path();
        var content =
                new Content(file.stream(), file.size(), path, _ -> false, true, ReadOptions.NONE, "", workspace, false);
        String prefix = container.path().isEmpty() ? "" : container.path() + "!/";
        UUID id = crashes.identify(reader, container.path().isEmpty() ? outerName : outerName + "!/" + path);
        var files = new ContainerReader.Visitor() {
            @Override
            public void visit(String name, InputStream bytes) {
                CrashGuard.pause(() -> visitContained(prefix + name, reader, isInPlace, bytes));
            }

            @Override
            public void readPart(long position, Sink.Part<IOException> part) throws IOException {
                crashes.guard().attempt(id, position, part);
            }
        };
        try {
            crashes.guard().attempt(id, () -> reader.extract(content, files));
        } catch (WorkspaceException e) {
            // If this counted as damage, an upload would be deleted without its attachments having been saved.
            throw new UncheckedIOException(e);
        }
    }

    private void visitContained(String path, ContainerReader reader, boolean isInPlace, InputStream bytes) {
        var entry = new Entry(containedFiles++, path, -1, Optional.empty(), !isInPlace, Optional.of(reader.format()));
        try {
            visitor.visit(entry, bytes);
        } catch (IOException _) {
            // The next file may be intact.
        }
    }

    /** An office file is passed on whole and then in parts, because earlier versions stored its pictures as photos. */
    private void visitZip(Entry entry, PeekableInputStream in, int depth) throws IOException {
        long number = zips++;
        if (!ZippedDocument.matches(in.head())) {
            unpack(Packing.ZIP, entry.path(), in, depth);
            return;
        }
        Path file = folder.resolve("office" + depth);
        boolean isIntact = spool(in, file);
        try (InputStream whole = Files.newInputStream(file);
                InputStream parts = new BufferedInputStream(Files.newInputStream(file))) {
            if (isIntact) {
                visitor.visit(new Entry(number, entry.path(), Files.size(file), entry.zip(), entry.nested()), whole);
            }
            unpack(Packing.ZIP, entry.path(), parts, depth);
        }
    }

    /** Returns whether all of it could be read. A failure to write ends the walk, because it is no damage. */
    private static boolean spool(InputStream in, Path file) {
        byte[] buffer = new byte[8192];
        try (OutputStream out = Files.newOutputStream(file)) {
            for (int length = 0; length >= 0; ) {
                out.write(buffer, 0, length);
                try {
                    length = in.read(buffer);
                } catch (IOException _) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void unpack(Packing packing, String path, InputStream in, int depth) throws IOException {
        if (depth > guard.limits().depth()) {
            return;
        }
        if (packing != Packing.GZIP) {
            StreamUnpacker.unpack(packing, in, guard, new Entries(path.isEmpty() ? "" : path + "!/", depth + 1));
            return;
        }
        var inside = new BufferedInputStream(guard.watch(new GZIPInputStream(in, GZIP_BUFFER)));
        inside.mark(SHORT_HEAD);
        byte[] head = inside.readNBytes(SHORT_HEAD);
        inside.reset();
        boolean isTar = Packing.of(head, head.length) == Packing.TAR;
        dispatch(new Entry(0, path, -1, Optional.empty(), true), inside, isTar ? depth : depth + 1);
    }

    private final class Entries implements EntryVisitor {
        private final String prefix;
        private final int depth;

        Entries(String prefix, int depth) {
            this.prefix = prefix;
            this.depth = depth;
        }

        @Override
        public void visitFile(String name, long bytes, InputStream content) {
            dispatch(new Entry(0, path(name), bytes, Optional.empty(), true), content, depth);
        }

        @Override
        public void visitFile(String name, long bytes, InputStream content, ZipPart part) {
            dispatch(new Entry(0, path(name), bytes, Optional.of(part), false), content, depth);
        }

        @Override
        public void visitRefused(String name, long bytes, String why) {}

        /** As the import writes it, because a name can be part of an item's key. */
        private String path(String name) {
            return prefix + UNSAFE.matcher(name).replaceAll("?");
        }
    }
}
