package datapunk.lake.formats.booking;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.model.kind.EmailRecords;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns bookings and orders into records.
 *
 * <p>Each email keeps a record of its own, so that it can be hidden or deleted with that email. The attributes {@code
 * series} and {@code leg} are equal for the versions of one booking, and {@code statedAt} says which is newer. The store
 * then chooses the one that is shown.
 */
final class BookingWriter {
    private static final Pattern DOMAIN =
            Pattern.compile("([\\w-]{1,63}\\.((?:com?|org|net|ac|ne|or)\\.(?=\\w\\w>?$))?\\w{2,24})>?$");

    private final Sink sink;
    private final ZonelessTimes times;
    private final AttributesBuilder attributes = new AttributesBuilder();

    /**
     * Where bookings were found.
     *
     * @param email the public ID of the email, or empty
     * @param key what identifies the email whatever its time is, or empty
     * @param time when the email was sent or the pass was made
     *
     */
    record Origin(String email, String key, Optional<OffsetDateTime> time, Sender sender, long position) {}

    /** Who has sent an email. Either text can be empty. */
    record Sender(String name, String domain) {
        /** Reads {@code Name <address>}, or one of the two. */
        static Sender parse(String sender) {
            return new Sender(findName(sender), findDomain(sender));
        }
    }

    BookingWriter(ZonelessTimes times, Sink sink) {
        this.sink = sink;
        this.times = times;
    }

    /** Writes the bookings of one origin. Markup repeats a flight for each passenger, which is one booking. */
    void write(List<Booking> bookings, Feed feed, Origin origin) {
        Map<String, Booking> distinct = new LinkedHashMap<>();
        for (Booking booking : bookings) {
            String key = ItemRecord.key(
                    computeSeries(booking, origin),
                    booking.leg,
                    booking.type.isPresent()
                            ? booking.start.map(StatedTime::formatLocal).orElse("")
                            : "");
            distinct.merge(key, booking, (first, next) -> rate(next) > rate(first) ? next : first);
        }
        distinct.forEach((key, booking) -> {
            boolean isOrder = booking.type.isEmpty();
            sink.count(isOrder ? "orders" : "bookings");
            addFields(booking, origin);
            Span span = isOrder ? findOrderTime(booking, origin) : findSpan(booking);
            sink.record(ItemRecord.of(
                            isOrder ? EmailRecords.ORDERS : feed,
                            isOrder ? ObservationKind.PURCHASE : ObservationKind.BOOKING,
                            origin.position())
                    .key(key, origin.key())
                    .span(span)
                    .shape(booking.position)
                    .title(PlainText.findFirst(
                            booking.title, booking.seller, origin.sender().name()))
                    .body(booking.text)
                    .attributes(attributes.build())
                    .build());
        });
    }

    /** Of two equal bookings, one that is valid and has a price says more. */
    private static int rate(Booking booking) {
        return (booking.isCancelled ? 0 : 2) + (booking.price.isPresent() ? 1 : 0);
    }

    private void addFields(Booking booking, Origin origin) {
        booking.type.ifPresent(type -> {
            put("bookingType", type.code());
            booking.start.ifPresent(start -> put("localStart", start.formatLocal()));
            booking.end.ifPresent(end -> put("localEnd", end.formatLocal()));
            booking.ordered
                    .map(StatedTime::day)
                    .or(() ->
                            origin.time().filter(_ -> !origin.email().isEmpty()).map(OffsetDateTime::toLocalDate))
                    .ifPresent(day -> put("orderedOn", day.toString()));
        });
        put("reference", booking.reference);
        put("status", booking.isCancelled ? "cancelled" : "confirmed");
        booking.price.ifPresent(price -> price.addTo(attributes));
        put("seller", PlainText.findFirst(booking.seller, origin.sender().name()));
        put("venue", booking.venue);
        put("from", booking.from);
        put("to", booking.to);
        put("town", booking.town);
        put("country", booking.country);
        put(EmailRecords.ATTRIBUTE, origin.email());
        put("senderDomain", origin.sender().domain());
        put("format", booking.pass.isEmpty() ? "markup" : "pkpass");
        put("series", hash(computeSeries(booking, origin)));
        put("leg", booking.leg.isEmpty() ? "" : hash(booking.leg));
        origin.time()
                .ifPresent(time -> put(
                        "statedAt",
                        time.toInstant().truncatedTo(ChronoUnit.SECONDS).toString()));
    }

    /** Without a reference, only a booking with the same time is the same, and an order has no other versions. */
    private static String computeSeries(Booking booking, Origin origin) {
        if (!booking.pass.isEmpty()) {
            return booking.pass;
        }
        String type = booking.type.map(BookingType::code).orElse("order");
        String reference = PlainText.normalize(booking.reference);
        if (!reference.isEmpty()) {
            return ItemRecord.key(type, reference);
        }
        return booking.type.isPresent()
                ? ItemRecord.key(
                        type, "", booking.start.map(StatedTime::formatLocal).orElse(""))
                : ItemRecord.key(type, "", origin.key(), booking.title);
    }

    private Span findOrderTime(Booking order, Origin origin) {
        Optional<OffsetDateTime> sent = origin.time();
        // An email from the day of the order tells its time better than the date alone.
        boolean hasOwnTime = order.start
                .filter(start -> start.time().isPresent()
                        || !sent.map(OffsetDateTime::toLocalDate).equals(Optional.of(start.day())))
                .isPresent();
        return hasOwnTime
                ? findSpan(order)
                : sent.map(time -> Span.at(time.toInstant().toEpochMilli())).orElse(Span.TIMELESS);
    }

    private Span findSpan(Booking booking) {
        if (booking.start.isEmpty()) {
            if (!booking.isCancelled) {
                sink.assumed("Some bookings state no time that can be read. Only search finds them.");
            }
            return Span.TIMELESS;
        }
        StatedTime start = booking.start.get();
        long clock = start.toMillis(ZoneOffset.UTC);
        if (start.time().isEmpty()) {
            attributes.putJson("allDay", "true");
            long lastDay =
                    booking.end.map(end -> end.day().toEpochDay() * Fix.DAY).orElse(clock);
            return Span.between(clock, Math.max(clock, lastDay) + Fix.DAY);
        }
        long first = start.offset().map(start::toMillis).orElseGet(() -> convert(clock, booking.position));
        long last = booking.end
                .map(end -> start.offset().isPresent() && end.offset().isPresent()
                        ? end.toMillis(end.offset().get())
                        : end.toMillis(ZoneOffset.UTC) + first - clock)
                .orElse(first);
        return last > first ? Span.between(first, last) : Span.at(first);
    }

    private long convert(long clock, Optional<Shape> position) {
        return position.isPresent()
                ? WallClock.toInstant(clock, times.zoneOf(position).orElseThrow())
                : times.local(clock, attributes);
    }

    private void put(String name, String value) {
        if (!value.isEmpty()) {
            attributes.put(name, value);
        }
    }

    /** Has only letters, so that it is never masked as the number of a card. */
    private static String hash(String text) {
        var letters = new StringBuilder();
        new Sha256()
                .add(text)
                .hex()
                .chars()
                .limit(20)
                .forEach(digit -> letters.append((char) ('a' + Character.digit(digit, 16))));
        return letters.toString();
    }

    private static String findName(String sender) {
        int address = sender.lastIndexOf(" <");
        return address > 0 ? PlainText.clean(sender.substring(0, address)) : findDomain(sender);
    }

    /** Returns the domain without its hosts, such as {@code example.co.uk} for {@code a@mail.example.co.uk}. */
    private static String findDomain(String sender) {
        Matcher domain =
                DOMAIN.matcher(sender.substring(sender.lastIndexOf('@') + 1).toLowerCase(Locale.ROOT));
        return sender.contains("@") && domain.find() ? domain.group(1) : "";
    }
}
