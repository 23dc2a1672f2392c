package datapunk.lake.formats.media;

import com.drew.imaging.jpeg.JpegProcessingException;
import com.drew.imaging.jpeg.JpegSegmentReader;
import com.drew.imaging.jpeg.JpegSegmentType;
import com.drew.imaging.tiff.TiffProcessingException;
import com.drew.imaging.tiff.TiffReader;
import com.drew.lang.ByteArrayReader;
import com.drew.lang.RandomAccessReader;
import com.drew.lang.SequentialByteArrayReader;
import com.drew.metadata.Metadata;
import com.drew.metadata.exif.ExifDirectoryBase;
import com.drew.metadata.exif.ExifIFD0Directory;
import com.drew.metadata.exif.ExifReader;
import com.drew.metadata.exif.ExifTiffHandler;
import com.drew.metadata.exif.GpsDirectory;
import com.drew.metadata.exif.PanasonicRawIFD0Directory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Parses the directories of an Exif block. It skips the notes of camera makers, which take most of the time, and handles
 * the tags that can contain XMP itself, because the library would parse them without the limits of {@link Xmp}.
 */
public final class ExifParser {
    private final Metadata metadata = new Metadata();
    private final MediaFacts facts;

    /** The tags with embedded data that have been read. A file can repeat them thousands of times. */
    private final Set<Integer> embedded = new HashSet<>();

    private ExifParser(MediaFacts facts) {
        this.facts = facts;
    }

    /** The orientation in an Exif block whose TIFF header is at this offset; 1 if it has none. */
    public static int readOrientation(byte[] exif, int offset) {
        ExifIFD0Directory main = parse(new ByteArrayReader(exif, offset), false, new MediaFacts())
                .getFirstDirectoryOfType(ExifIFD0Directory.class);
        Integer value = main == null ? null : main.getInteger(ExifDirectoryBase.TAG_ORIENTATION);
        return value != null && value >= 1 && value <= 8 ? value : 1;
    }

    /** Returns the directories, and adds embedded XMP and Photoshop resources to the facts. */
    static Metadata parse(RandomAccessReader block, boolean startsWithGps, MediaFacts facts) {
        var parser = new ExifParser(facts);
        parser.process(block, startsWithGps);
        return parser.metadata;
    }

    private void process(RandomAccessReader block, boolean startsWithGps) {
        try {
            new TiffReader().processTiff(block, new TagHandler(startsWithGps), 0);
        } catch (TiffProcessingException
                | IOException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | NegativeArraySizeException e) {
            // The bytes are damaged; what was read before that is there.
        }
    }

    private void readEmbedded(int tag, byte[] bytes) {
        switch (tag) {
            case ExifDirectoryBase.TAG_APPLICATION_NOTES -> facts.xmp(bytes);
            case ExifDirectoryBase.TAG_PHOTOSHOP_SETTINGS -> Iptc.readResources(ByteBuffer.wrap(bytes), facts);
            default -> readPreview(bytes);
        }
    }

    /** Panasonic keeps part of the Exif of a raw file in its JPEG preview. */
    private void readPreview(byte[] jpeg) {
        try {
            byte[] segment = JpegSegmentReader.readSegments(
                            new SequentialByteArrayReader(jpeg), List.of(JpegSegmentType.APP1))
                    .getSegment(JpegSegmentType.APP1);
            if (segment != null && ExifReader.startsWithJpegExifPreamble(segment)) {
                process(new ByteArrayReader(segment, ExifReader.JPEG_SEGMENT_PREAMBLE.length()), false);
            }
        } catch (JpegProcessingException | IOException e) {
            // The preview is damaged; the raw file's own tags remain.
        }
    }

    private final class TagHandler extends ExifTiffHandler {
        private final boolean startsWithGps;

        TagHandler(boolean startsWithGps) {
            super(metadata, null, 0);
            this.startsWithGps = startsWithGps;
        }

        @Override
        public void setTiffMarker(int marker) throws TiffProcessingException {
            if (startsWithGps) {
                pushDirectory(GpsDirectory.class);
            } else {
                super.setTiffMarker(marker);
            }
        }

        @Override
        public boolean customProcessTag(
                int offset, Set<Integer> known, int header, RandomAccessReader reader, int tag, int bytes)
                throws IOException {
            if (!canContainXmp(tag)) {
                return tag == ExifDirectoryBase.TAG_MAKERNOTE
                        || super.customProcessTag(offset, known, header, reader, tag, bytes);
            }
            if (embedded.add(tag)) {
                readEmbedded(tag, reader.getBytes(offset, bytes));
            }
            return true;
        }

        private boolean canContainXmp(int tag) {
            return tag == ExifDirectoryBase.TAG_APPLICATION_NOTES
                    || tag == ExifDirectoryBase.TAG_PHOTOSHOP_SETTINGS
                    || (tag == PanasonicRawIFD0Directory.TagJpgFromRaw
                            && _currentDirectory instanceof PanasonicRawIFD0Directory);
        }
    }
}
