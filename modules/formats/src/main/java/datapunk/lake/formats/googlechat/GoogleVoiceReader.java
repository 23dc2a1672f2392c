package datapunk.lake.formats.googlechat;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/** Reads the web pages of Google Voice, each of which has one call or some text messages. It parses one message at a time. */
public final class GoogleVoiceReader implements FormatReader {
    private static final String MESSAGE = "<div class=\"message\">";
    private static final int MAX_PART_BYTES = 1 << 20;
    private static final int BUFFER = 8192;

    @Override
    public String format() {
        return "google-voice";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Voice",
                "Google Takeout, “Voice”",
                "text and group messages with their attachments; calls, recordings and voicemail with its transcript",
                "labels such as Inbox and Spam, and the timing of each word in a transcript");
    }

    @Override
    public boolean readsWholeArchives() {
        return true;
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        boolean isVoice = head.startsWith('<')
                && (head.text().contains("<div class=\"hChatLog hfeed\">")
                        || (head.text().contains("<div class=\"haudio\">")
                                && head.text().contains("href=\"tel:")));
        return isVoice ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        sink.count("files");
        var page = new VoicePage(content, sink);
        try {
            readParts(content.bytes(), page, sink);
        } catch (IOException e) {
            page.flush();
            throw e;
        }
        page.flush();
    }
    /** The text has one character for each byte until a part is complete, so that its offsets are those of the file. */
    private static void readParts(InputStream bytes, VoicePage page, Sink sink) throws IOException {
        Parser parser = Parser.htmlParser();
        var rest = new StringBuilder();
        byte[] buffer = new byte[BUFFER];
        long offset = 0;
        for (int count = bytes.read(buffer); count >= 0; count = bytes.read(buffer)) {
            rest.append(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
            for (int end = rest.indexOf(MESSAGE, 1); end > 0; end = rest.indexOf(MESSAGE, 1)) {
                page.add(parse(parser, rest.substring(0, end)), offset);
                rest.delete(0, end);
                offset += end;
            }
            if (rest.length() > MAX_PART_BYTES) {
                sink.partial(
                        "The message at byte " + offset + " is longer than 1 MB. The messages before it were kept.");
                return;
            }
        }
        int textEnd = rest.indexOf("</q>");
        boolean isWhole = rest.indexOf("</html>") >= 0;
        if (isWhole
                || rest.indexOf("deletedStatusContainer") >= 0
                || (textEnd > 0 && rest.indexOf("</div>", textEnd) > 0)) {
            page.add(parse(parser, rest.toString()), offset);
        }
        if (!isWhole) {
            sink.partial("The file is truncated at byte " + (offset + rest.length())
                    + ". The messages before it were kept. Export it again to get the rest.");
        }
    }

    private static Element parse(Parser parser, String latin1) {
        return parser.parseInput(
                new String(latin1.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
                        .replace('\0', '\uFFFD'),
                "");
    }
}
