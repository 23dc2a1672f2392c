package datapunk.lake.formats.owntracks;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonDocument;
import java.io.IOException;

/** Reads the files of the OwnTracks Recorder: each line has the time of receipt, a mark, and a message in JSON. */
public final class OwnTracksRecorderReader implements FormatReader {
    private static final int LENGTH_OF_TIME = "2024-03-01T09:03:09Z".length();

    @Override
    public String format() {
        return "owntracks-rec";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "OwnTracks Recorder",
                "the Recorder's “store/rec” folder",
                OwnTracksJsonReader.READ,
                OwnTracksJsonReader.UNREAD);
    }

    @Override
    public int version() {
        return 2;
    }

    @Override
    public int certainty(ContentHead head) {
        if (head.byteAt(4) != '-' || head.byteAt(10) != 'T' || head.byteAt(LENGTH_OF_TIME - 1) != 'Z') {
            return 0;
        }
        String text = head.latin1(ContentHead.LENGTH);
        int message = text.indexOf('{');
        return message > 0 && text.indexOf("\"_type\"", message) > 0 ? 95 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var lines = new LineReader(content.bytes());
        var document = new JsonDocument();
        var messages = new MessageParser(sink, "type_location", DeviceName.ofPath(content.path()));
        while (lines.next()) {
            sink.count("lines");
            int begin = lines.indexOf('{');
            if (begin < 0) {
                sink.reject("message-missing", "", lines.position(), lines.beginning());
            } else {
                messages.message(document.read(lines.from(begin)), lines.position());
            }
        }
    }
}
