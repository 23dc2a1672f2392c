package datapunk.lake.media.image;

import datapunk.lake.bus.media.MediaApi.MediaFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the MP4 video that Google, Samsung and others append to the JPEG or HEIC of a motion photo. */
public final class MotionVideo {
    private static final Set<String> STILLS = Set.of("image/jpeg", "image/heic", "image/heif", "image/avif");
    private static final Pattern BOX_NAME = Pattern.compile("[a-z]{4}");
    private static final int HEADER = 8;
    private static final int MAX_CANDIDATES = 16;
    private static final int MAX_BOXES = 1000;

    private MotionVideo() {}

    /** The range of the video. It is recognised by its boxes, because the metadata that points to it differs by maker. */
    public static Optional<MediaFile> find(MediaFile still) throws IOException {
        if (!STILLS.contains(still.type())) {
            return Optional.empty();
        }
        long end = still.offset() + still.length();
        try (var file = FileChannel.open(still.path())) {
            for (long name : FileSearch.findAll(file, still.offset() + HEADER, end, "ftyp", MAX_CANDIDATES)) {
                long start = name - Integer.BYTES;
                long length = measure(file, start, end);
                if (length > 0) {
                    return Optional.of(new MediaFile(still.path(), start, length, "video/mp4", still.name() + ".mp4"));
                }
            }
        }
        return Optional.empty();
    }

    /** The length of the boxes that follow each other from a position; 0 unless they are a whole video. */
    private static long measure(FileChannel file, long start, long end) throws IOException {
        Set<String> names = new HashSet<>();
        long position = start;
        for (int i = 0; i < MAX_BOXES && position + 2 * HEADER <= end; i++) {
            ByteBuffer header = TiffDirectory.read(file, position, 2 * HEADER);
            String name = StandardCharsets.ISO_8859_1
                    .decode(header.slice(Integer.BYTES, Integer.BYTES))
                    .toString();
            long length = switch (header.getInt(0)) {
                case 0 -> end - position;
                case 1 -> header.getLong(HEADER);
                default -> Integer.toUnsignedLong(header.getInt(0));
            };
            if (length < HEADER
                    || length > end - position
                    || !BOX_NAME.matcher(name).matches()) {
                break;
            }
            names.add(name);
            position += length;
        }
        return names.containsAll(List.of("moov", "mdat")) ? position - start : 0;
    }
}
