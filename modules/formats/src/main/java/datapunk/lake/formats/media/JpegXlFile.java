package datapunk.lake.formats.media;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.brotli.dec.BrotliInputStream;

/** Finds the size, Exif and XMP of a JPEG XL file (ISO/IEC 18181), with or without a container. */
final class JpegXlFile {
    private static final int CODESTREAM = 0x6a786c63; // jxlc
    private static final int PART = 0x6a786c70; // jxlp
    private static final int COMPRESSED = 0x62726f62; // brob
    private static final int EXIF = 0x45786966;
    private static final int XMP = 0x786d6c20;
    private static final int SIGNATURE = 0x0aff;
    private static final int[] LENGTH_BITS = {9, 13, 18, 30};
    private static final int[][] RATIOS = {{1, 1}, {12, 10}, {4, 3}, {3, 2}, {16, 9}, {5, 4}, {2, 1}};

    private final MediaBytes bytes;
    private final MediaFacts facts;
    /** Only the first box of each type is decompressed, because a few bytes can expand to megabytes. */
    private final Set<Integer> decompressed = new HashSet<>();

    private long bits;

    JpegXlFile(MediaBytes bytes, MediaFacts facts) {
        this.bytes = bytes;
        this.facts = facts;
    }

    /** Reads boxes until the file ends, which throws {@link java.io.EOFException}. */
    void readContainer() throws IOException {
        while (true) {
            long start = bytes.position();
            ByteBuffer header = bytes.take(8);
            long length = Integer.toUnsignedLong(header.getInt());
            long end = start + (length == 1 ? bytes.take(8).getLong() : length);
            int type = header.getInt();
            if (type == CODESTREAM || (type == PART && (bytes.take(4).getInt() & Integer.MAX_VALUE) == 0)) {
                readSize(length == 0 ? Long.MAX_VALUE : end - bytes.position());
            } else if (type == COMPRESSED) {
                int inner = bytes.take(4).getInt();
                if ((inner == EXIF || inner == XMP) && decompressed.add(inner)) {
                    addMetadata(
                            inner, decompress(bytes.take(end - bytes.position()).array()));
                }
            } else if (type == EXIF || type == XMP) {
                addMetadata(type, bytes.take(end - bytes.position()).array());
            }
            bytes.skipTo(end);
        }
    }

    /** Reads the header of a codestream of which this many bytes follow. */
    void readSize(long available) throws IOException {
        byte[] start = Arrays.copyOf(bytes.take(Math.min(available, 10)).array(), 10);
        ByteBuffer header = ByteBuffer.wrap(start).order(ByteOrder.LITTLE_ENDIAN);
        if (header.getChar() == SIGNATURE) {
            bits = header.getLong();
            boolean isSmall = takeBits(1) == 1;
            long height = takeLength(isSmall);
            int ratio = takeBits(3);
            facts.size(ratio == 0 ? takeLength(isSmall) : height * RATIOS[ratio - 1][0] / RATIOS[ratio - 1][1], height);
        }
    }

    private long takeLength(boolean isSmall) {
        return isSmall ? 8L * (takeBits(5) + 1) : takeBits(LENGTH_BITS[takeBits(2)]) + 1L;
    }

    private int takeBits(int count) {
        int value = (int) (bits & ((1L << count) - 1));
        bits >>>= count;
        return value;
    }

    private static byte[] decompress(byte[] box) {
        try (var in = new BrotliInputStream(new ByteArrayInputStream(box))) {
            return in.readNBytes(MediaBytes.MOST);
        } catch (IOException | IllegalStateException | IndexOutOfBoundsException e) {
            // The box is damaged; the picture may be whole.
            return new byte[0];
        }
    }

    private void addMetadata(int type, byte[] block) {
        if (type == XMP) {
            facts.xmp(block);
        } else {
            PhotoFile.exifAfterOffset(block, facts);
        }
    }
}
