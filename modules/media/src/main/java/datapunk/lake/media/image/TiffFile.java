package datapunk.lake.media.image;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.io.IOUtils;

/**
 * The pictures in a TIFF file. libvips decodes only the first directory, which in raw files built on TIFF, such as DNG,
 * NEF and ARW, is a small thumbnail or nothing at all.
 */
final class TiffFile {
    static final String TYPE = "image/tiff";

    private static final int SUBFILE_TYPE = 254;
    private static final int WIDTH = 256;
    private static final int HEIGHT = 257;
    private static final int COMPRESSION = 259;
    private static final int PHOTOMETRIC = 262;
    private static final int STRIP_OFFSETS = 273;
    private static final int ORIENTATION = 274;
    private static final int STRIP_LENGTHS = 279;
    private static final int TILE_OFFSETS = 324;
    private static final int JPEG_OFFSET = 513;
    private static final int JPEG_LENGTH = 514;
    private static final int DNG_VERSION = 50706;
    private static final long OLD_JPEG = 6;
    private static final int MAX_JPEG_SEGMENTS = 100;

    /** RGB and YCbCr. Sensor data, masks and depth maps have other values. */
    private static final Set<Long> COLOUR = Set.of(2L, 6L);

    /** A picture with its longest side: a JPEG at a range of the file, or the directory itself if the length is 0. */
    private record Preview(long side, TiffDirectory directory, long offset, long length) {}

    private final Path file;
    private final List<TiffDirectory> directories;
    private final Optional<Preview> preview;

    private TiffFile(Path file, List<TiffDirectory> directories, Optional<Preview> preview) {
        this.file = file;
        this.directories = directories;
        this.preview = preview;
    }

    static TiffFile read(Path file) throws IOException {
        try (var channel = FileChannel.open(file)) {
            List<TiffDirectory> directories = TiffDirectory.readAll(channel);
            List<Preview> previews = new ArrayList<>();
            if (!directories.isEmpty() && !isFullPicture(directories.getFirst())) {
                for (TiffDirectory directory : directories) {
                    findPreview(channel, directory).ifPresent(previews::add);
                }
            }
            return new TiffFile(file, directories, previews.stream().max(Comparator.comparingLong(Preview::side)));
        }
    }

    private static Optional<Preview> findPreview(FileChannel channel, TiffDirectory directory) throws IOException {
        boolean isStrip = directory.value(COMPRESSION) == OLD_JPEG && directory.count(STRIP_OFFSETS) == 1;
        long offset = directory.value(isStrip ? STRIP_OFFSETS : JPEG_OFFSET);
        long length = directory.value(isStrip ? STRIP_LENGTHS : JPEG_LENGTH);
        long side = length > 2 && offset + length <= channel.size() ? readJpegSide(channel, offset) : 0;
        if (side > 0) {
            return Optional.of(new Preview(side, directory, offset, length));
        }
        return hasPixels(directory) && COLOUR.contains(directory.value(PHOTOMETRIC))
                ? Optional.of(new Preview(side(directory), directory, 0, 0))
                : Optional.empty();
    }

    /** The longest side of an ordinary JPEG; 0 for anything else, such as losslessly compressed sensor data. */
    private static long readJpegSide(FileChannel channel, long offset) throws IOException {
        try {
            long position = offset + 2;
            for (int i = 0; i < MAX_JPEG_SEGMENTS; i++) {
                ByteBuffer segment = TiffDirectory.read(channel, position, 9);
                int marker = segment.getChar(0);
                if (marker >= 0xffc0 && marker <= 0xffc2) {
                    return Math.max(segment.getChar(5), segment.getChar(7));
                }
                if (marker < 0xffc4 || marker == 0xffda) {
                    return 0;
                }
                position += 2 + segment.getChar(2);
            }
            return 0;
        } catch (EOFException _) {
            return 0;
        }
    }

    private static long side(TiffDirectory directory) {
        return Math.max(directory.value(WIDTH), directory.value(HEIGHT));
    }

    private static boolean hasPixels(TiffDirectory directory) {
        return directory.count(STRIP_OFFSETS) + directory.count(TILE_OFFSETS) > 0;
    }

    private static boolean isFullPicture(TiffDirectory directory) {
        return hasPixels(directory) && (directory.value(SUBFILE_TYPE) & 1) == 0;
    }

    /** Whether the first directory is all there is to see: the file has no further pages and no sensor data. */
    boolean isOnePicture() {
        return !directories.isEmpty()
                && directories.getFirst().count(DNG_VERSION) == 0
                && directories.stream().skip(1).noneMatch(TiffFile::isFullPicture)
                && !hasOnlyThumbnail();
    }

    /** Whether the best picture that can be decoded is less than half as wide as the file's own. */
    boolean hasOnlyThumbnail() {
        if (directories.isEmpty() || isFullPicture(directories.getFirst())) {
            return false;
        }
        long shown = preview.map(Preview::side).orElse(side(directories.getFirst()));
        return directories.stream().anyMatch(directory -> side(directory) > 2 * shown);
    }

    /** Writes the largest preview as a file of its own, unless the first directory is the best. Returns whether it did. */
    boolean extractPreview(Path target) throws IOException {
        if (preview.isEmpty()) {
            return false;
        }
        Preview best = preview.get();
        if (best.length() > 0) {
            writeJpeg(best, target);
        } else if (best.directory().equals(directories.getFirst())) {
            return false;
        } else {
            writeTiff(best.directory(), target);
        }
        return true;
    }

    /** A preview has no orientation of its own, so that of the file is put in front of it. */
    private void writeJpeg(Preview jpeg, Path target) throws IOException {
        byte[] exif = Orientation.exif(Math.clamp(directories.getFirst().value(ORIENTATION), 1, 8));
        try (var channel = FileChannel.open(file);
                OutputStream out = Files.newOutputStream(target)) {
            out.write(new byte[] {(byte) 0xff, (byte) 0xd8, (byte) 0xff, (byte) 0xe1, 0, (byte) (8 + exif.length)});
            out.write("Exif\0\0".getBytes(StandardCharsets.US_ASCII));
            out.write(exif);
            IOUtils.copyLarge(Channels.newInputStream(channel.position(jpeg.offset() + 2)), out, 0, jpeg.length() - 2);
        }
    }

    /** Copies the file, and makes the directory its first and only one. */
    private void writeTiff(TiffDirectory directory, Path target) throws IOException {
        try (var in = Files.newInputStream(file)) {
            Files.copy(in, target, StandardCopyOption.REPLACE_EXISTING);
        }
        try (var channel = FileChannel.open(target, StandardOpenOption.WRITE)) {
            long end = channel.size() + channel.size() % 2;
            channel.write(directory.encodeWith(ORIENTATION, directories.getFirst()), end);
            channel.write(ByteBuffer.allocate(4).order(directory.order()).putInt(0, (int) end), 4);
        }
    }
}
