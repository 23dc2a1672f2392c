package datapunk.lake.formats.whatsapp;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.Utf16ToUtf8InputStream;
import datapunk.lake.formats.csv.RewindableInput;
import datapunk.lake.formats.text.TextDecoder;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads an exported WhatsApp chat. It reads the file twice, because the date order and the participants follow only from all
 * of its entries.
 */
public final class WhatsAppReader implements FormatReader {
    @Override
    public String format() {
        return "whatsapp";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "WhatsApp",
                "“Export chat” in a chat's menu, on Android or iPhone, as text or as a zip with media",
                "messages, notices, polls and calls with sender and time; captions, attached files, links and shared locations",
                "reactions and what a reply refers to, which exports lack");
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return EnumSet.of(ReadOptions.Option.ZONE, ReadOptions.Option.DATE_ORDER, ReadOptions.Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        return Recognition.certainty(head);
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var decoder = new TextDecoder(content.options(), sink);
        Function<byte[], String> fallback = line -> decoder.decode(line, "");
        var twice = new RewindableInput(Utf16ToUtf8InputStream.ifMarked(content.bytes()));
        try {
            Survey survey = survey(new Entries(new Lines(twice, fallback)));
            twice.rewind();
            var entries = new Entries(new Lines(twice, fallback));
            Entry first = entries.next();
            if (!entries.preamble().isEmpty()) {
                sink.reject("time-missing", "date", 0, EntryWriter.fragment(entries.preamble()));
            }
            if (first == null) {
                sink.partial("Found no messages. Export the chat again.");
                return;
            }
            var writer = new EntryWriter(content, sink, survey);
            for (Entry entry = first; entry != null; entry = entries.next()) {
                writer.write(entry);
            }
        } finally {
            twice.release();
        }
    }

    private static Survey survey(Entries entries) {
        var survey = new Survey();
        try {
            for (Entry entry = entries.next(); entry != null; entry = entries.next()) {
                survey.add(entry);
            }
        } catch (IOException _) {
            // The entries before the damage decide; the second pass reports it.
        }
        return survey;
    }
}
