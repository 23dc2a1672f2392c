package datapunk.lake.media.image;

import datapunk.lake.formats.media.ExifParser;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.zip.CRC32;
import org.apache.commons.io.IOUtils;

/**
 * What the structure of a JPEG, PNG or WebP file says, read without decoding it.
 *
 * @param pixels 0 if unknown
 * @param orientation as in Exif, 1 for upright
 * @param hasProfile whether it has an ICC profile, or can be taken for sRGB
 * @param complete whether its end was found
 */
record ImageFile(long pixels, int orientation, boolean hasProfile, boolean complete) {
    private static final Set<String> PNG_CHUNKS = Set.of(
            "IHDR", "PLTE", "IDAT", "IEND", "tRNS", "gAMA", "cHRM", "sRGB", "iCCP", "cICP", "sBIT", "acTL", "fcTL",
            "fdAT");
    private static final int PNG_SIGNATURE = 8;
    private static final int RIFF_HEADER = 12;
    private static final int MAX_EXIF = 1 << 20;
    private static final Set<String> WEBP_CHUNKS = Set.of("VP8 ", "VP8L", "VP8X", "ALPH", "ANIM", "ANMF", "ICCP");

    /** Whether files of this media type can be read. */
    static boolean knows(String type) {
        return Set.of("image/jpeg", "image/png", "image/webp").contains(type);
    }

    /** Reads a file, and writes it to a stream without any metadata but orientation and colour profile. */
    static ImageFile filter(Path file, String type, OutputStream out) throws IOException {
        if (type.equals("image/jpeg")) {
            return JpegFilter.filter(file, out);
        }
        try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            return type.equals("image/png") ? png(in, new DataOutputStream(out)) : webp(in, out);
        }
    }

    private static ImageFile png(DataInputStream in, DataOutputStream out) throws IOException {
        long pixels = 0;
        int orientation = 1;
        boolean hasProfile = false;
        try {
            out.write(in.readNBytes(PNG_SIGNATURE));
            for (String name = ""; !name.equals("IEND"); ) {
                long length = Integer.toUnsignedLong(in.readInt());
                name = new String(in.readNBytes(4), StandardCharsets.ISO_8859_1);
                hasProfile |= name.equals("iCCP");
                if (name.equals("IHDR")) {
                    in.mark(Long.BYTES);
                    pixels = Integer.toUnsignedLong(in.readInt()) * in.readInt();
                    in.reset();
                }
                if (name.equals("eXIf") && length < MAX_EXIF) {
                    orientation = ExifParser.readOrientation(in.readNBytes((int) length), 0);
                    in.skipNBytes(4);
                    writeExif(orientation, out);
                } else if (PNG_CHUNKS.contains(name)) {
                    out.writeInt((int) length);
                    out.writeBytes(name);
                    copy(in, out, length + 4);
                } else {
                    in.skipNBytes(length + 4);
                }
            }
            return new ImageFile(pixels, orientation, hasProfile, true);
        } catch (EOFException _) {
            return new ImageFile(pixels, orientation, hasProfile, false);
        }
    }

    private static void writeExif(int orientation, DataOutputStream out) throws IOException {
        byte[] exif = Orientation.exif(orientation);
        byte[] chunk = ByteBuffer.allocate(4 + exif.length)
                .put("eXIf".getBytes(StandardCharsets.US_ASCII))
                .put(exif)
                .array();
        var crc = new CRC32();
        crc.update(chunk);
        out.writeInt(exif.length);
        out.write(chunk);
        out.writeInt((int) crc.getValue());
    }

    /** The length of the file is in its header, so other chunks keep their size and are blanked. It is always RGB. */
    private static ImageFile webp(DataInputStream in, OutputStream out) throws IOException {
        try {
            byte[] header = new byte[RIFF_HEADER];
            in.readFully(header);
            out.write(header);
            long left = Integer.toUnsignedLong(ByteBuffer.wrap(header)
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .getInt(4))
                    - 4;
            while (left > 0) {
                byte[] chunk = new byte[8];
                in.readFully(chunk);
                String name = new String(chunk, 0, 4, StandardCharsets.ISO_8859_1);
                long length = Integer.toUnsignedLong(
                        ByteBuffer.wrap(chunk).order(ByteOrder.LITTLE_ENDIAN).getInt(4));
                length = Math.min(length + length % 2, left - chunk.length);
                out.write(chunk);
                if (WEBP_CHUNKS.contains(name)) {
                    copy(in, out, length);
                } else {
                    blank(in, out, length, name.equals("EXIF"));
                }
                left -= chunk.length + length;
            }
            return new ImageFile(0, 1, true, true);
        } catch (EOFException _) {
            return new ImageFile(0, 1, true, false);
        }
    }

    private static void blank(InputStream in, OutputStream out, long length, boolean isExif) throws IOException {
        byte[] start = in.readNBytes(Math.clamp(length, 0, MAX_EXIF));
        in.skipNBytes(length - start.length);
        byte[] kept = isExif
                ? Orientation.exif(ExifParser.readOrientation(start, start.length > 0 && start[0] == 'E' ? 6 : 0))
                : new byte[0];
        for (long i = 0; i < length; i++) {
            out.write(i < kept.length ? kept[(int) i] : 0);
        }
    }

    private static void copy(InputStream in, OutputStream out, long length) throws IOException {
        if (IOUtils.copyLarge(in, out, 0, length) < length) {
            throw new EOFException();
        }
    }
}
