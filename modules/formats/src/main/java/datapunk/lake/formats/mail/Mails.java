package datapunk.lake.formats.mail;

import datapunk.lake.formats.OversizedItems;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.booking.EmailBookings;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.text.TextDecoder;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.model.ItemRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Passes on the mails of one content, and says what is wrong with it. */
final class Mails {
    private final Sink sink;
    private final TextDecoder decoder;
    private final ZonelessTimes times;
    private final MessageKeys keys = new MessageKeys();
    private final EmailBookings bookings;
    private long found;
    private long within;

    Mails(ReadOptions options, Sink sink) {
        this.sink = sink;
        this.decoder = new TextDecoder(options, sink);
        this.times = new ZonelessTimes(options, sink);
        this.bookings = new EmailBookings(times, sink);
    }

    /** Reads the mail that begins with the next line. */
    Message read(MailLines lines) throws IOException {
        return read(lines, new ItemBudget());
    }

    /** The same for a mail that has already cost a part of its budget. */
    Message read(MailLines lines, ItemBudget budget) throws IOException {
        return Message.read(lines, decoder, budget);
    }

    /** Counts a mail that is not read, and returns its subject and sender unless its headers have been passed. */
    String skip(MailLines lines, long position) throws IOException {
        found++;
        if (lines.position() != position) {
            return "";
        }
        Headers headers = Headers.read(lines, decoder);
        return headers.text("Subject") + " (" + headers.text("From") + ")";
    }

    /** Adds the next mail. @param separated when its separator says it was sent */
    void add(Message message, OptionalLong separated) {
        ItemRecord item = MessageItem.add(message, separated, times, keys, sink);
        if (message.getBudget().isExceeded()) {
            sink.count("emails_over_limit");
            sink.assumed(OversizedItems.nameEmail(item) + " can be searched only in its beginning. "
                    + ItemBudget.describeLimit().getMessage());
        }
        addBookings(message, item);
        found++;
        within += message.mailsWithin();
        if (message.isCut()) {
            sink.partial("The file is truncated in the email at byte " + message.position()
                    + ". The remaining part of that email was kept.");
        }
    }

    private void addBookings(Message message, ItemRecord item) {
        List<String> html = new ArrayList<>();
        List<Supplier<byte[]>> passes = new ArrayList<>();
        for (MailPart part : message.parts()) {
            part.findMarkup().ifPresent(html::add);
            part.findPass().ifPresent(passes::add);
        }
        Headers headers = message.headers();
        if ((html.isEmpty() && passes.isEmpty()) || MessageItem.isSpam(headers)) {
            return;
        }
        String sender = Addresses.parse(headers.first("From"), decoder).stream()
                .findFirst()
                .orElse("");
        bookings.add(
                new EmailBookings.Email(item, MailDate.of(headers.first("Date")).getOffset(), sender, html, passes),
                message.getBudget());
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
