package datapunk.lake.formats.archive;

import datapunk.lake.formats.archive.EntryReadAhead.UnpackedEntry;
import datapunk.lake.model.hash.Hash64;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.zip.CRC32;
import java.util.zip.Inflater;
import java.util.zip.ZipException;
import org.apache.commons.compress.archivers.zip.ZipMethod;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.deflate64.Deflate64CompressorInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A zip file that is read by its directory, so that a damaged entry does not affect the others and unwanted entries are
 * not unpacked. It needs the same little memory for any number of entries. It inflates with the JDK and large buffers,
 * and checks the checksum of every entry that is read to its end.
 */
public final class Zip {
    private static final String APPENDED =
            "There is other data before this archive, as if two files were concatenated. Only the last"
                    + " archive was read. Import the others as separate files.";
    private static final int BUFFER = 128 * 1024;
    private static final Set<ZipMethod> METHODS =
            EnumSet.of(ZipMethod.STORED, ZipMethod.DEFLATED, ZipMethod.ENHANCED_DEFLATED, ZipMethod.BZIP2);
    private static final int LOCAL_HEADER_LENGTH = 30;
    private final SteadyFile file;
    private final ZipDirectory directory;
    private final Decompressor decompressor = new Decompressor();
    private long @Nullable [] names;

    /** What inflates one entry after another. */
    private static final class Decompressor {
        private final Inflater inflater = new Inflater(true);
        private byte[] buffer = new byte[512];

        InputStream inflate(InputStream packed, long size) {
            if (buffer.length < Math.min(size, BUFFER)) {
                buffer = new byte[(int) Math.min(size, BUFFER)];
            }
            return new RawInflaterInputStream(packed, inflater, buffer);
        }
    }

    private Zip(SteadyFile file, ZipDirectory directory) {
        this.file = file;
        this.directory = directory;
    }

    /**
     * Opens a zip and reads its directory once, to know that it is whole.
     *
     * @param progress called with 0 for every entry of the directory
     * @throws IOException when the directory is missing or damaged
     */
    public static Zip open(SteadyFile file, LongConsumer progress) throws IOException {
        ZipDirectory directory = ZipDirectory.find(file);
        ZipDirectory.Entries entries = directory.entries();
        while (entries.advance()) {
            progress.accept(0);
        }
        return new Zip(file, directory);
    }

    /**
     * Whether it has an entry with this name. The first call reads the directory once more; from then on it needs 8 bytes
     * of memory for each entry.
     */
    public boolean contains(String name) {
        long[] known = names;
        if (known == null) {
            known = directory.nameHashes();
            names = known;
        }
        return Arrays.binarySearch(known, Hash64.of(name)) >= 0;
    }

    /** The bytes of the entry with this name, if it is readable. May be called while another entry is visited. */
    public Optional<InputStream> read(String name, UnpackGuard guard) throws IOException {
        ZipDirectory.Entries entries = directory.entries();
        for (Optional<ZipDirectory.Entry> next = entries.next(); next.isPresent(); next = entries.next()) {
            ZipDirectory.Entry entry = next.get();
            if (entry.name().equals(name) && refusal(entry).isEmpty()) {
                // The inflater is freed by its cleaner.
                InputStream content = UnpackGuard.wrapFailures(() ->
                        new ChecksumInputStream(plain(entry, new Decompressor(), _ -> {}), entry.crc(), entry.size()));
                return Optional.of(guard.watch(content, Math.max(entry.packedSize(), 1)));
            }
        }
        return Optional.empty();
    }

    /** The bytes of an entry, which are checked at their end. The inflater is freed by its cleaner. */
    static InputStream openEntry(SteadyFile file, ZipDirectory directory, ZipDirectory.Entry entry) throws IOException {
        var zip = new Zip(file, directory);
        return new ChecksumInputStream(zip.plain(entry, zip.decompressor, _ -> {}), entry.crc(), entry.size());
    }

    /** Passes the entries with selected names to the visitor, and unpacks no others. Can be called once. */
    public void readSelected(Predicate<String> names, UnpackGuard guard, EntryVisitor visitor) throws IOException {
        ZipDirectory.Entries entries = directory.entries();
        try {
            for (Optional<ZipDirectory.Entry> next = entries.next();
                    next.isPresent() && guard.tripped().isEmpty();
                    next = entries.next()) {
                guard.countEntry();
                if (names.test(next.get().name())) {
                    visit(new UnpackedEntry(next.get(), Optional.empty()), guard, _ -> {}, visitor);
                }
            }
        } finally {
            decompressor.inflater.end();
        }
    }

    /**
     * Passes every entry to the visitor. Can be called once.
     *
     * @param progress receives the number of bytes of the zip file read so far, at least once for every entry
     * @return a sentence that says why the end was not reached, or empty
     */
    public Optional<String> unpack(UnpackGuard guard, LongConsumer progress, EntryVisitor visitor) {
        boolean empty = true;
        var ahead = new Decompressor();
        try (var entries = new EntryReadAhead(directory.entries(), entry -> unpackAhead(entry, ahead))) {
            for (Optional<UnpackedEntry> next = entries.next(); next.isPresent(); next = entries.next()) {
                empty = false;
                guard.countEntry();
                progress.accept(next.get().entry().offset());
                visit(next.get(), guard, progress, visitor);
                if (guard.tripped().isPresent()) {
                    return guard.tripped();
                }
            }
        } catch (ArchiveLimitException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return Optional.of("The rest of the archive's directory is unreadable. Everything before it was kept.");
        } finally {
            decompressor.inflater.end();
            ahead.inflater.end();
        }
        if (empty) {
            return Optional.of(StreamUnpacker.EMPTY);
        }
        return directory.isAppended() ? Optional.of(APPENDED) : Optional.empty();
    }

    private InputStream unpackAhead(ZipDirectory.Entry entry, Decompressor ahead) throws IOException {
        boolean usual = entry.method() == ZipMethod.DEFLATED.getCode() || entry.method() == ZipMethod.STORED.getCode();
        if (!usual || refusal(entry).isPresent()) {
            throw new ZipException("not unpacked ahead");
        }
        return new ChecksumInputStream(plain(entry, ahead, bytes -> {}), entry.crc(), entry.size());
    }

    private static Optional<String> refusal(ZipDirectory.Entry entry) {
        boolean known = ZipMethod.getMethodByCode(entry.method()) instanceof ZipMethod m && METHODS.contains(m);
        return EntryNameCheck.refusal(entry.name())
                .or(() -> StreamUnpacker.zipRefusal(entry.link(), entry.encrypted(), known));
    }

    private void visit(UnpackedEntry next, UnpackGuard guard, LongConsumer progress, EntryVisitor visitor) {
        ZipDirectory.Entry entry = next.entry();
        Optional<String> refusal = next.content().isPresent() ? Optional.empty() : refusal(entry);
        if (refusal.isPresent()) {
            visitor.visitRefused(entry.name(), entry.size(), refusal.get());
        } else if (!entry.isFolder()) {
            visitFile(next, guard, progress, visitor);
        }
    }

    private void visitFile(UnpackedEntry next, UnpackGuard guard, LongConsumer progress, EntryVisitor visitor) {
        ZipDirectory.Entry entry = next.entry();
        InputStream content;
        try {
            content = next.content().isPresent()
                    ? new ByteArrayInputStream(next.content().get())
                    : UnpackGuard.wrapFailures(() ->
                            new ChecksumInputStream(plain(entry, decompressor, progress), entry.crc(), entry.size()));
        } catch (IOException e) {
            visitor.visitRefused(entry.name(), entry.size(), "This file is damaged. Download the archive again.");
            return;
        }
        try (content) {
            InputStream watched = guard.watch(content, Math.max(entry.packedSize(), 1));
            boolean deflated = entry.method() == ZipMethod.DEFLATED.getCode();
            if (deflated || entry.method() == ZipMethod.STORED.getCode()) {
                var part = new ZipPart(entry.offset(), entry.packedSize(), deflated, entry.crc());
                visitor.visitFile(entry.name(), entry.size(), watched, part);
            } else {
                visitor.visitFile(entry.name(), entry.size(), watched);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("closing an entry", e);
        }
    }

    private InputStream plain(ZipDirectory.Entry entry, Decompressor decompressor, LongConsumer progress)
            throws IOException {
        ByteBuffer header = ZipDirectory.read(file, entry.offset(), LOCAL_HEADER_LENGTH);
        if (header.getInt(0) != ZipDirectory.LOCAL_HEADER) {
            throw new ZipException("no such entry");
        }
        long start =
                entry.offset() + LOCAL_HEADER_LENGTH + (header.getShort(26) & 0xffff) + (header.getShort(28) & 0xffff);
        var packed = new CountingInputStream(
                new FilePart(file, start, entry.packedSize()), offset -> progress.accept(start + offset));
        return switch (ZipMethod.getMethodByCode(entry.method())) {
            case STORED -> packed;
            case DEFLATED -> decompressor.inflate(packed, entry.packedSize());
            case ENHANCED_DEFLATED -> new Deflate64CompressorInputStream(packed);
            case BZIP2 -> new BZip2CompressorInputStream(packed);
            default -> throw new ZipException("unknown compression method");
        };
    }

    /** Fails at the end when size or checksum are not those of the packed content, unless some of it was skipped. */
    private static final class ChecksumInputStream extends FilterInputStream {
        private final CRC32 crc = new CRC32();
        private final long expectedCrc;
        private final long size;
        private long count;
        private boolean skipped;

        ChecksumInputStream(InputStream in, long expectedCrc, long size) {
            super(in);
            this.expectedCrc = expectedCrc;
            this.size = size;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] b, int off, int len) throws IOException {
            int n = in.read(b, off, len);
            if (n > 0) {
                crc.update(b, off, n);
                count += n;
            } else if (skipped) {
                return n;
            } else if (n < 0 && size >= 0 && count < size) {
                throw new EOFException("the entry is shorter than its declared size");
            } else if (n < 0 && expectedCrc >= 0 && crc.getValue() != expectedCrc) {
                throw new ZipException("the entry has an invalid checksum");
            }
            return n;
        }

        @Override
        public long skip(long n) throws IOException {
            skipped |= n > 0;
            return in.skip(n);
        }
    }
}
