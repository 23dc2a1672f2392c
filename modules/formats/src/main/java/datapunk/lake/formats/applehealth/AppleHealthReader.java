package datapunk.lake.formats.applehealth;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.Utf16ToUtf8InputStream;
import datapunk.lake.formats.xml.XmlRoot;
import datapunk.lake.model.Feed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;

/**
 * Reads {@code export.xml} of Apple Health, whatever its name is in the language of the phone. Numbers that the lake
 * measures are measurements from their source, such as a phone or a watch. Other numbers, phases of sleep and workouts
 * are items. The points of a route are fixes where the export holds them; newer exports have them in GPX files, which the
 * workout names.
 */
public final class AppleHealthReader implements FormatReader {
    static final Feed FEED = new Feed("apple.health", Feed.Precision.SECOND, false);

    @Override
    public String format() {
        return "apple-health";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Apple Health",
                "the Health app on iPhone: profile picture, “Export All Health Data”",
                "all measurements with their device, sleep, workouts with routes, and daily activity rings",
                "for common types such as steps and heart rate, the app version, notes and individual"
                        + " heartbeats; export_cda.xml, which duplicates the data");
    }

    @Override
    public int certainty(ContentHead head) {
        if (XmlRoot.of(head).name().equals("HealthData")) {
            return 95;
        }
        // The document type of some versions is damaged, so that the root element cannot be found after it.
        return head.startsWith('<') && head.latin1(512).contains("<!DOCTYPE HealthData") ? 90 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        byte[] start = content.bytes().readNBytes(2);
        InputStream whole = new SequenceInputStream(new ByteArrayInputStream(start), content.bytes());
        boolean utf16 = start.length == 2 && Utf16ToUtf8InputStream.isUtf16(start[0] & 0xff, start[1] & 0xff);
        new HealthParser(new TagScanner(utf16 ? new Utf16ToUtf8InputStream(whole) : whole), sink).read();
    }
}
