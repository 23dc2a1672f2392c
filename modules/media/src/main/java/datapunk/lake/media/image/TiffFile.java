package datapunk.lake.media.image;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
    private static final char CR2_MARK = 0x4352;
    /** The photometric interpretations of a colour filter array and of linear raw data. */
    private static final Set<Long> SENSOR_DATA = Set.of(32_803L, 34_892L);

    /** RGB and YCbCr. Sensor data, masks and depth maps have other values. */
    private static final Set<Long> COLOUR = Set.of(2L, 6L);

    /** A picture with its longest side: a JPEG that ends at a position of the file, or else the directory itself. */
    private record Preview(long side, TiffDirectory directory, Optional<EmbeddedJpeg> jpeg, long end) {}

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
            if (!directories.isEmpty() && (!isDecodable(directories.getFirst()) || isCanonRaw(channel))) {
                for (TiffDirectory directory : directories) {
                    findPreview(channel, directory).ifPresent(previews::add);
                }
            }
            return new TiffFile(file, directories, previews.stream().max(Comparator.comparingLong(Preview::side)));
        }
    }

    /** The first directory of a CR2 file is a JPEG in a form that libvips does not read. */
    private static boolean isCanonRaw(FileChannel channel) throws IOException {
        return TiffDirectory.read(channel, Long.BYTES, 2).getChar(0) == CR2_MARK;
    }

    private static Optional<Preview> findPreview(FileChannel channel, TiffDirectory directory) throws IOException {
        boolean isStrip = directory.value(COMPRESSION) == OLD_JPEG && directory.count(STRIP_OFFSETS) == 1;
        long offset = directory.value(isStrip ? STRIP_OFFSETS : JPEG_OFFSET);
        long length = directory.value(isStrip ? STRIP_LENGTHS : JPEG_LENGTH);
        Optional<EmbeddedJpeg> jpeg = length > 2 && offset + length <= channel.size()
                ? EmbeddedJpeg.readAt(channel, offset)
                : Optional.empty();
        if (jpeg.isPresent()) {
            return Optional.of(new Preview(jpeg.get().side(), directory, jpeg, offset + length));
        }
        return hasPixels(directory) && COLOUR.contains(directory.value(PHOTOMETRIC))
                ? Optional.of(new Preview(side(directory), directory, Optional.empty(), 0))
                : Optional.empty();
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

    private static boolean isDecodable(TiffDirectory directory) {
        return isFullPicture(directory) && !SENSOR_DATA.contains(directory.value(PHOTOMETRIC));
    }

    /** The longest side of the largest preview; 0 if there is none. */
    long previewSide() {
        return preview.map(Preview::side).orElse(0L);
    }

    /** Whether the first directory is all there is to see: the file has no further pages and no sensor data. */
    boolean isOnePicture() {
        return !directories.isEmpty()
                && directories.getFirst().count(DNG_VERSION) == 0
                && !SENSOR_DATA.contains(directories.getFirst().value(PHOTOMETRIC))
                && directories.stream().skip(1).noneMatch(TiffFile::isFullPicture)
                && !hasOnlyThumbnail();
    }

    /** Whether the best picture that can be decoded is less than half as wide as the file's own. */
    boolean hasOnlyThumbnail() {
        if (directories.isEmpty() || isDecodable(directories.getFirst())) {
            return false;
        }
        TiffDirectory first = directories.getFirst();
        long shown = preview.map(Preview::side).orElse(isFullPicture(first) ? 0 : side(first));
        return directories.stream().anyMatch(directory -> side(directory) > 2 * shown);
    }

    /** Writes the largest preview as a file of its own, unless the first directory is the best. Returns whether it did. */
    boolean extractPreview(Path target) throws IOException {
        if (preview.isEmpty()) {
            return false;
        }
        Preview best = preview.get();
        if (best.jpeg().isPresent()) {
            best.jpeg()
                    .get()
                    .extract(file, best.end(), Math.clamp(directories.getFirst().value(ORIENTATION), 1, 8), target);
        } else if (best.directory().equals(directories.getFirst())) {
            return false;
        } else {
            writeTiff(best.directory(), target);
        }
        return true;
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
