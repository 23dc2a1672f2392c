package datapunk.lake.formats.media;

import com.drew.lang.SequentialByteArrayReader;
import com.drew.metadata.Metadata;
import com.drew.metadata.iptc.IptcDirectory;
import com.drew.metadata.iptc.IptcReader;
import datapunk.lake.formats.media.CaptureTime.Source;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Reads time and caption from IPTC, which agencies and older photo managers write. */
final class Iptc {
    private static final byte[] PHOTOSHOP = "Photoshop 3.0\0".getBytes(StandardCharsets.ISO_8859_1);
    private static final int RESOURCE = 0x3842494d; // 8BIM
    private static final int IPTC = 0x0404;
    private static final int XMP = 0x0424;

    private Iptc() {}

    /** Adds an APP13 segment of a JPEG file, which is a list of Photoshop resources. */
    static void read(ByteBuffer segment, MediaFacts facts) {
        int start = PHOTOSHOP.length;
        if (segment.limit() < start || !segment.slice(0, start).equals(ByteBuffer.wrap(PHOTOSHOP))) {
            return;
        }
        readResources(segment.position(start), facts);
    }

    /** Adds the IPTC and XMP in a list of Photoshop resources. */
    static void readResources(ByteBuffer segment, MediaFacts facts) {
        try {
            while (segment.getInt() == RESOURCE) {
                int type = segment.getChar();
                int name = segment.get() & 0xff;
                segment.position(segment.position() + (name | 1));
                int length = segment.getInt();
                byte[] records = new byte[Math.clamp(length, 0, segment.remaining())];
                segment.get(segment.position(), records);
                if (type == XMP) {
                    facts.xmp(records);
                } else if (type == IPTC) {
                    var metadata = new Metadata();
                    new IptcReader().extract(new SequentialByteArrayReader(records), metadata, records.length);
                    add(metadata, facts);
                }
                segment.position(Math.addExact(segment.position(), Math.max(0, length + (length & 1))));
            }
        } catch (BufferUnderflowException | IllegalArgumentException | ArithmeticException e) {
            // The list has ended or is damaged; what was read before that holds.
        }
    }

    /** Adds the records that have been parsed. */
    static void add(Metadata metadata, MediaFacts facts) {
        for (IptcDirectory records : metadata.getDirectoriesOfType(IptcDirectory.class)) {
            facts.times()
                    .add(
                            Source.IPTC_CREATED,
                            time(records, IptcDirectory.TAG_DATE_CREATED, IptcDirectory.TAG_TIME_CREATED));
            facts.times()
                    .add(
                            Source.IPTC_DIGITIZED,
                            time(
                                    records,
                                    IptcDirectory.TAG_DIGITAL_DATE_CREATED,
                                    IptcDirectory.TAG_DIGITAL_TIME_CREATED));
            facts.text(text(records, IptcDirectory.TAG_CAPTION));
        }
    }

    /** Joins {@code 20160514} and {@code 150000+0200} in the extended form of ISO 8601. */
    private static String time(IptcDirectory records, int dateTag, int timeTag) {
        String date = text(records, dateTag).replace("-", "").replace(":", "");
        String time = text(records, timeTag).replace(":", "");
        if (date.length() != 8) {
            return "";
        }
        String day = date.substring(0, 4) + "-" + date.substring(4, 6) + "-" + date.substring(6);
        return time.length() < 6
                ? day
                : day + "T" + time.substring(0, 2) + ":" + time.substring(2, 4) + ":" + time.substring(4);
    }

    private static String text(IptcDirectory records, int tag) {
        String text = records.getString(tag);
        return text == null ? "" : text.replace('\0', ' ').strip();
    }
}
