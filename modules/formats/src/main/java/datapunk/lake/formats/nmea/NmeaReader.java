package datapunk.lake.formats.nmea;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.model.Feed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Reads logs of NMEA 0183 sentences. The sentences that a receiver writes at one time are one fix. Binary data and other
 * texts between them are passed over. Positions before the first date get it from what follows; without any date they are
 * a path.
 */
public final class NmeaReader implements FormatReader {
    static final Feed FEED = Feed.measured("nmea");

    private static final int FIRST_BYTES = 512;
    private static final int MOST_TRIED = 16;

    @Override
    public String format() {
        return "nmea";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "NMEA 0183",
                "GPS receivers and loggers, ships, apps such as GPSLogger",
                "points with altitude, speed and course; named waypoints; MTK logger memory dumps",
                "satellites in view; depth, wind and other marine sensors; positions of other ships (AIS)");
    }

    @Override
    public int certainty(ContentHead head) {
        byte[] bytes = head.latin1(FIRST_BYTES).getBytes(StandardCharsets.ISO_8859_1);
        var sentence = new Sentence();
        int tried = 0;
        int certainty = 0;
        for (int i = 0; i < bytes.length && tried < MOST_TRIED; i++) {
            if (bytes[i] == '$') {
                tried++;
                int end = i + 1;
                while (end < bytes.length && bytes[end] >= ' ' && bytes[end] != '$') {
                    end++;
                }
                if (sentence.parse(bytes, i, end)) {
                    if (sentence.checksum() == Sentence.Checksum.RIGHT) {
                        return 90;
                    }
                    certainty = sentence.statesPosition() ? 50 : certainty;
                }
            }
        }
        return certainty;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        new NmeaParser(sink).read(content.bytes());
    }
}
