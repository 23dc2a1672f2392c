package datapunk.lake.formats.booking;

import datapunk.lake.formats.OversizedItems;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.kind.EmailRecords;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Reads the bookings and orders in the markup and the attached passes of the emails of one file. */
public final class EmailBookings {
    private static final Pattern ORDER = Pattern.compile("(?i)[\"'/:;]order/?[\"'&\\s>]");

    private final Sink sink;
    private final BookingWriter writer;

    /**
     * What an email has for this reader.
     *
     * @param item its record
     * @param offset that of its sender's clock
     * @param sender as {@code Name <address>}, or one of the two
     * @param html those of its HTML parts that may have markup
     * @param passes the bytes of its attached passes and bundles, which throw if they were too many to keep
     */
    public record Email(
            ItemRecord item, ZoneOffset offset, String sender, List<String> html, List<Supplier<byte[]>> passes) {}

    /** Writes to the sink of the emails. */
    public EmailBookings(ZonelessTimes times, Sink sink) {
        this.sink = sink;
        this.writer = new BookingWriter(times, sink);
    }

    /** Adds the records of an email, after its own. An HTML part or a bundle beyond a limit gives none. */
    public void add(Email email, ItemBudget budget) {
        List<Booking> bookings = new ArrayList<>();
        email.html().forEach(html -> bookings.addAll(readWithinLimits(email, () -> readMarkup(html, budget))));
        email.passes().forEach(pass -> bookings.addAll(readWithinLimits(email, () -> readPasses(pass.get(), budget))));
        if (!bookings.isEmpty()) {
            writer.write(bookings, EmailRecords.BOOKINGS, describe(email));
        }
    }

    private List<Booking> readWithinLimits(Email email, Supplier<List<Booking>> reader) {
        try {
            return reader.get();
        } catch (LimitException e) {
            sink.count("bookings_over_limit");
            sink.assumed(
                    OversizedItems.nameEmail(email.item()) + " was stored without its bookings. " + e.getMessage());
            return List.of();
        }
    }

    private List<Booking> readMarkup(String html, ItemBudget budget) {
        List<Booking> bookings = new ArrayList<>();
        // Most markup describes a button or the sender.
        if (html.contains("eservation") || ORDER.matcher(html).find()) {
            for (Thing thing : HtmlMarkup.listThings(html, budget)) {
                bookings.addAll(Reservations.read(thing, sink));
                Orders.read(thing, sink).ifPresent(bookings::add);
            }
        }
        return bookings;
    }

    private List<Booking> readPasses(byte[] bytes, ItemBudget budget) {
        Runnable reportDamage = () -> sink.assumed("Some attached Wallet passes are damaged, and gave no booking.");
        return PassArchive.read(bytes, budget, reportDamage).stream()
                .flatMap(pass -> pass.readBooking(sink).stream())
                .toList();
    }

    private static BookingWriter.Origin describe(Email email) {
        ItemRecord item = email.item();
        OptionalLong sent = item.span().start();
        UUID id = item.id();
        // The form of ItemId, which this module cannot use.
        byte[] publicId = ByteBuffer.allocate(3 * Long.BYTES)
                .putLong(sent.orElse(Long.MAX_VALUE))
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
        return new BookingWriter.Origin(
                Base64.getUrlEncoder().encodeToString(publicId),
                id.toString(),
                sent.stream()
                        .mapToObj(time -> Instant.ofEpochMilli(time).atOffset(email.offset()))
                        .findFirst(),
                BookingWriter.Sender.parse(email.sender()),
                item.position());
    }
}
