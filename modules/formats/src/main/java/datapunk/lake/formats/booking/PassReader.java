package datapunk.lake.formats.booking;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.OversizedItems;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.ZippedDocument;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads a Wallet pass as one booking, or as one document if it is a card. */
public final class PassReader implements FormatReader {
    /** The largest pass that is read, also as an attachment. */
    public static final int MAX_BYTES = 16 << 20;

    /** Names that limit. */
    public static final String LIMIT = "16 MiB for a pass, or for all passes of an email";

    private static final Feed FEED = new Feed("wallet", Feed.Precision.SECOND, false);

    @Override
    public String format() {
        return "pkpass";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Wallet passes (pkpass)",
                "an airline, railway or ticket shop; in Apple Wallet, share the pass",
                "a boarding pass or ticket as one booking, and a store card or coupon as a document, each with the"
                        + " fields of its front",
                "barcodes, tokens, links, pictures and the back of the pass");
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.ZONE);
    }

    @Override
    public int certainty(ContentHead head) {
        return ZippedDocument.isPass(head.name(), head) ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        byte[] bytes = content.bytes().readNBytes(MAX_BYTES + 1);
        try {
            LimitException.require(bytes.length <= MAX_BYTES, LIMIT);
            Runnable reportDamage =
                    () -> sink.partial("This Wallet pass is damaged or has no pass.json. Download it again.");
            write(PassArchive.read(bytes, new ItemBudget(), reportDamage), content, sink);
        } catch (LimitException e) {
            OversizedItems.reject(sink, e, 0, content.name());
        }
    }

    /** Reads all passes before it writes any, so that a bundle beyond its budget is rejected whole. */
    private static void write(List<WalletPass> passes, Content content, Sink sink) {
        var writer = new BookingWriter(new ZonelessTimes(content.options(), sink), sink);
        List<Runnable> writes = new ArrayList<>();
        for (WalletPass pass : passes) {
            Optional<Booking> booking = pass.readBooking(sink);
            if (booking.isPresent()) {
                var origin = new BookingWriter.Origin(
                        "",
                        "",
                        pass.getTimeMade().map(time -> time.atOffset(ZoneOffset.UTC)),
                        BookingWriter.Sender.parse(""),
                        0);
                writes.add(() -> writer.write(List.of(booking.get()), FEED, origin));
            } else {
                ItemRecord card = createCard(pass, content);
                writes.add(() -> sink.record(card));
            }
        }
        for (Runnable write : writes) {
            sink.count("passes");
            write.run();
        }
    }

    private static ItemRecord createCard(WalletPass pass, Content content) {
        return ItemRecord.of(FEED, ObservationKind.DOCUMENT, 0)
                .key(pass.computeKey())
                .title(PlainText.findFirst(pass.findName(), content.name()))
                .body(pass.describe())
                .build();
    }
}
