package datapunk.lake.formats.booking;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.ZippedDocument;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;

/** Reads a Wallet pass as one booking, or as one document if it is a card. */
public final class PassReader implements FormatReader {
    /** The largest pass that is read, also as an attachment. */
    public static final int MAX_BYTES = 16 << 20;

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
        if (bytes.length > MAX_BYTES) {
            sink.partial("This Wallet pass exceeds the limit of 16 MiB.");
            return;
        }
        List<WalletPass> passes;
        try {
            passes = PassArchive.read(bytes);
        } catch (IOException _) {
            sink.partial("This Wallet pass is damaged or has no pass.json. Download it again.");
            return;
        }
        var writer = new BookingWriter(new ZonelessTimes(content.options(), sink), sink);
        for (WalletPass pass : passes) {
            sink.count("passes");
            var origin = new BookingWriter.Origin(
                    "", "", pass.getTimeMade().map(time -> time.atOffset(ZoneOffset.UTC)), "", 0);
            pass.readBooking(sink)
                    .ifPresentOrElse(
                            booking -> writer.write(List.of(booking), FEED, origin),
                            () -> sink.record(createCard(pass, content)));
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
