package datapunk.lake.formats.mail;

import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.text.TextDecoder;
import datapunk.lake.formats.time.ZonelessTimes;
import java.io.IOException;
import java.util.OptionalLong;

/** Passes on the mails of one content, and says what is wrong with it. */
final class Mails {
    private final Sink sink;
    private final TextDecoder decoder;
    private final ZonelessTimes times;
    private final MessageKeys keys = new MessageKeys();
    private long found;
    private long within;

    Mails(ReadOptions options, Sink sink) {
        this.sink = sink;
        this.decoder = new TextDecoder(options, sink);
        this.times = new ZonelessTimes(options, sink);
    }

    /** Reads the mail that begins with the next line. */
    Message read(MailLines lines) throws IOException {
        return Message.read(lines, decoder);
    }

    /** Adds the next mail. @param separated when its separator says it was sent */
    void add(Message message, OptionalLong separated) {
        MessageItem.add(message, separated, times, keys, sink);
        found++;
        within += message.mailsWithin();
        if (message.isCut()) {
            sink.partial("The file is truncated in the email at byte " + message.position()
                    + ". The remaining part of that email was kept.");
        }
    }

    /** To be called after the last mail. */
    void finish() {
        sink.count("mails_within_mails", within);
        if (found == 0) {
            sink.partial("This looks like a mailbox but contains no emails.");
        } else if (within > found) {
            sink.partial("Most emails in this mailbox have no “From …” separator line. " + within
                    + " of them could not be distinguished from quoted text and were stored as part of the"
                    + " preceding email.");
        }
    }
}
