package datapunk.lake.media.image;

import datapunk.lake.media.catalogue.MediaFaults;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.commons.io.IOUtils;

/**
 * A JPEG inside another file, such as the preview in a raw file.
 *
 * @param frame the position of its frame header, which follows any thumbnail of its own
 * @param side its longest side in pixels
 */
record EmbeddedJpeg(long offset, long frame, long side) {
    static final String END = "\u00ff\u00d9";
    private static final String START = "\u00ff\u00d8\u00ff";
    private static final int MAX_SEGMENTS = 100;
    private static final int MAX_CANDIDATES = 256;

    /** The ordinary JPEG at a position; empty for anything else, such as losslessly compressed sensor data. */
    static Optional<EmbeddedJpeg> readAt(FileChannel file, long offset) throws IOException {
        try {
            long position = offset + 2;
            for (int i = 0; i < MAX_SEGMENTS; i++) {
                ByteBuffer segment = TiffDirectory.read(file, position, 9);
                int marker = segment.getChar(0);
                if (marker >= 0xffc0 && marker <= 0xffc2) {
                    long side = Math.max(segment.getChar(5), segment.getChar(7));
                    return side == 0 ? Optional.empty() : Optional.of(new EmbeddedJpeg(offset, position, side));
                }
                if (marker < 0xffc4 || marker == 0xffda) {
                    break;
                }
                position += 2 + segment.getChar(2);
            }
            return Optional.empty();
        } catch (EOFException _) {
            return Optional.empty();
        }
    }

    /** The largest JPEG anywhere in a file. Each camera maker points to its preview in another way. */
    static Optional<EmbeddedJpeg> findLargest(Path file) throws IOException {
        try (var channel = FileChannel.open(file)) {
            List<EmbeddedJpeg> found = new ArrayList<>();
            for (long offset : FileSearch.findAll(channel, 0, channel.size(), START, MAX_CANDIDATES)) {
                readAt(channel, offset).ifPresent(found::add);
            }
            return found.stream().max(Comparator.comparingLong(EmbeddedJpeg::side));
        }
    }

    /** The position after its last byte; fault {@code media-damaged}. */
    long findEnd(Path file) throws IOException {
        try (var channel = FileChannel.open(file)) {
            return END.length()
                    + FileSearch.findAll(channel, frame, channel.size(), END, 1).stream()
                            .findFirst()
                            .orElseThrow(MediaFaults.DAMAGED::exception);
        }
    }

    /** Writes it as a file of its own. A preview has no orientation, so that of its file is put in front of it. */
    void extract(Path file, long end, int orientation, Path target) throws IOException {
        byte[] exif = Orientation.exif(orientation);
        try (var channel = FileChannel.open(file);
                OutputStream out = Files.newOutputStream(target)) {
            out.write(new byte[] {(byte) 0xff, (byte) 0xd8, (byte) 0xff, (byte) 0xe1, 0, (byte) (8 + exif.length)});
            out.write("Exif\0\0".getBytes(StandardCharsets.US_ASCII));
            out.write(exif);
            IOUtils.copyLarge(Channels.newInputStream(channel.position(offset + 2)), out, 0, end - offset - 2);
        }
    }
}
