package datapunk.lake.formats.media;

import java.io.EOFException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Erases the metadata of an MP4, QuickTime, 3GP, HEIC or AVIF file in place, including the tracks in which cameras log
 * positions. No offset changes, and pictures and sound are untouched.
 */
public final class BoxMetadata {
    private static final Set<String> CONTAINERS = Set.of("moov", "trak", "mdia", "minf", "stbl", "moof", "traf");
    private static final Set<String> KEPT_AT_TOP = Set.of("ftyp", "mdat", "moov", "moof", "mfra", "sidx", "styp");
    private static final Set<String> METADATA = Set.of("udta", "meta", "uuid", "free", "skip", "gps ", "XMP_");
    private static final Set<String> TABLES = Set.of("hdlr", "stsz", "stsc", "stco", "co64");
    private static final Set<String> KEPT_TRACKS = Set.of("vide", "soun", "tmcd", "pict", "auxv");
    private static final int MAX_DEPTH = 6;
    private static final int BUFFER = 64 * 1024;

    private final FileChannel file;
    private final boolean isPhoto;
    private final Map<String, ByteBuffer> track = new HashMap<>();
    private final byte[] keptExif;
    private boolean hasDataTrack;

    private BoxMetadata(FileChannel file, boolean isPhoto, byte[] keptExif) {
        this.keptExif = keptExif.clone();
        this.file = file;
        this.isPhoto = isPhoto;
    }

    /**
     * Erases it.
     *
     * @param keptExif a TIFF block that replaces the Exif of a photo; may be empty
     * @throws IOException also if the file is too damaged or unusual to find all of it
     */
    public static void erase(FileChannel file, boolean isPhoto, byte[] keptExif) throws IOException {
        try {
            new BoxMetadata(file, isPhoto, keptExif).boxes(0, file.size(), 0);
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new EOFException("a table is truncated");
        }
    }

    private void boxes(long from, long to, int depth) throws IOException {
        long at = from;
        while (to - at >= 8) {
            ByteBuffer header = read(at, Math.min(16, to - at));
            long length = Integer.toUnsignedLong(header.getInt(0));
            long content = at + (length == 1 ? 16 : 8);
            length = length == 1 ? header.getLong(8) : length == 0 ? to - at : length;
            if (length < content - at || length > to - at || depth > MAX_DEPTH) {
                throw new EOFException("a box is truncated");
            }
            box(name(header, 4), at, content, at + length, depth);
            at += length;
        }
    }

    private void box(String name, long start, long content, long end, int depth) throws IOException {
        if (depth == 0 && isPhoto && name.equals("meta")) {
            pictureItems(content, end);
        } else if (METADATA.contains(name) || (depth == 0 && !KEPT_AT_TOP.contains(name))) {
            free(start, content, end);
        } else if (name.equals("moof") && hasDataTrack) {
            throw new EOFException("a data track is fragmented");
        } else if (name.equals("trak")) {
            track.clear();
            boxes(content, end, depth + 1);
            if (!KEPT_TRACKS.contains(name(table("hdlr"), 8))) {
                hasDataTrack = true;
                samples();
                free(start, content, end);
            }
        } else if (CONTAINERS.contains(name)) {
            boxes(content, end, depth + 1);
        } else if (TABLES.contains(name) && !track.containsKey(name)) {
            track.put(name, read(content, end - content));
        }
    }

    private void pictureItems(long content, long end) throws IOException {
        ByteBuffer meta = read(content, end - content);
        for (PictureItems.Item item : new PictureItems(meta.duplicate(), new MediaFacts()).metadata()) {
            for (PictureItems.Extent extent : item.extents()) {
                long base = extent.inline()
                        .map(data -> content + data.arrayOffset())
                        .orElse(0L);
                zero(base + extent.offset(), extent.length());
                // The block follows its offset, which is zero now.
                if (item.isExif() && extent.length() >= Integer.BYTES + keptExif.length) {
                    write(ByteBuffer.wrap(keptExif), base + extent.offset() + Integer.BYTES);
                }
            }
        }
    }

    /** Zeroes each chunk of the current track. */
    private void samples() throws IOException {
        ByteBuffer sizes = table("stsz");
        ByteBuffer runs = table("stsc");
        boolean wide = track.containsKey("co64");
        ByteBuffer chunks = table(wide ? "co64" : "stco");
        int run = 0;
        int sample = 0;
        for (int chunk = 0; chunk < chunks.getInt(4); chunk++) {
            while (run + 1 < runs.getInt(4) && runs.getInt(8 + 12 * (run + 1)) <= chunk + 1) {
                run++;
            }
            int count = runs.getInt(12 + 12 * run);
            long bytes = Integer.toUnsignedLong(sizes.getInt(4)) * count;
            for (int i = 0; sizes.getInt(4) == 0 && i < count; i++) {
                bytes += Integer.toUnsignedLong(sizes.getInt(12 + 4 * sample++));
            }
            zero(wide ? chunks.getLong(8 + 8 * chunk) : Integer.toUnsignedLong(chunks.getInt(8 + 4 * chunk)), bytes);
        }
    }

    private ByteBuffer table(String name) throws EOFException {
        ByteBuffer table = track.get(name);
        if (table == null) {
            throw new EOFException("a track has no " + name);
        }
        return table;
    }

    private void free(long start, long content, long end) throws IOException {
        write(StandardCharsets.US_ASCII.encode("free"), start + 4);
        zero(content, end - content);
    }

    private void zero(long from, long length) throws IOException {
        if (from < 0 || length < 0 || length > file.size() - from) {
            throw new EOFException("metadata is outside the file");
        }
        for (long done = 0; done < length; done += BUFFER) {
            write(ByteBuffer.allocate((int) Math.min(BUFFER, length - done)), from + done);
        }
    }

    private void write(ByteBuffer bytes, long position) throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes, position + bytes.position());
        }
    }

    private ByteBuffer read(long position, long length) throws IOException {
        if (length > MediaBytes.MOST) {
            throw new EOFException("a table is too long");
        }
        var bytes = ByteBuffer.allocate((int) length);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, position + bytes.position()) < 0) {
                throw new EOFException("the file is truncated");
            }
        }
        return bytes.flip();
    }

    private static String name(ByteBuffer bytes, int at) {
        return StandardCharsets.ISO_8859_1.decode(bytes.slice(at, 4)).toString();
    }
}
