package datapunk.lake.formats.booking;

import static datapunk.lake.formats.booking.MarkupValues.readText;
import static datapunk.lake.formats.booking.PlainText.findFirst;
import static datapunk.lake.formats.booking.PlainText.join;

import datapunk.lake.formats.Sink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the reservations of schema.org, with the older names that Gmail's reference uses. Only the properties named here are stored. */
final class Reservations {
    private static final String[] REFERENCE = {"reservationNumber", "reservationId", "confirmationNumber"};
    private static final Pattern TYPE = Pattern.compile("\\w*reservation(package)?");

    private final Thing reservation;
    private final Thing subject;
    private final Booking booking;

    private Reservations(Thing reservation, Thing subject) {
        this.reservation = reservation;
        this.subject = subject;
        List<String> types = new ArrayList<>(reservation.listTypes());
        types.addAll(subject.listTypes());
        boolean isTaxi = types.contains("taxireservation");
        this.booking =
                new Booking(Optional.of(isTaxi ? BookingType.OTHER : BookingType.find(types)), reservation.getBudget());
    }

    /**
     * Reads a thing if it is a reservation. A package has no booking of its own, but passes its reference, status and
     * price on to its parts, which must be read after it.
     */
    static List<Booking> read(Thing thing, Sink sink) {
        if (thing.listTypes().stream().noneMatch(TYPE.asMatchPredicate())) {
            return List.of();
        }
        List<Thing> parts = thing.listNested("subReservation");
        if (!parts.isEmpty()) {
            parts.forEach(part -> inherit(thing, part, part.equals(parts.getFirst())));
            return List.of();
        }
        List<Thing> subjects = thing.listThings("reservationFor");
        return (subjects.isEmpty() ? List.of(new Thing(thing.getBudget())) : subjects)
                .stream()
                        .map(subject -> new Reservations(thing, subject).read(sink))
                        .filter(booking -> !booking.reference.isEmpty() || booking.start.isPresent())
                        .toList();
    }

    private static void inherit(Thing whole, Thing part, boolean isFirst) {
        String reference = part.getText(REFERENCE);
        // The price of one reference counts once, so it must not be repeated under another.
        boolean sharesPrice = isFirst || reference.isEmpty() || reference.equals(whole.getText(REFERENCE));
        if (sharesPrice && part.listThings("totalPrice", "price").isEmpty()) {
            Stream.of("totalPrice", "price")
                    .forEach(name -> whole.listValues(name).forEach(value -> part.add(name, value)));
        }
        part.add("confirmationNumber", whole.getText(REFERENCE));
        for (String name :
                List.of("reservationStatus", "priceCurrency", "bookingTime", "provider", "broker", "bookingAgent")) {
            whole.listValues(name).forEach(value -> part.add(name, value));
        }
    }

    private Booking read(Sink sink) {
        Thing ticket = reservation.getThing("reservedTicket");
        booking.reference = readText(reservation, REFERENCE);
        booking.isCancelled = MarkupValues.isCancelled(reservation, "reservationStatus")
                || MarkupValues.isCancelled(subject, "eventStatus");
        booking.ordered = StatedTime.parse(reservation.getText("bookingTime"));
        booking.price = MarkupValues.readPrice(reservation, sink).or(() -> MarkupValues.readPrice(ticket, sink));
        BookingType type = booking.type.orElseThrow();
        switch (type) {
            case FLIGHT -> readFlight();
            case TRAIN -> readRide(readText(subject, "trainNumber"), readText(subject, "trainName"));
            case BUS -> readRide(readText(subject, "busNumber"), readText(subject, "busName"));
            case CAR -> readPickup();
            case LODGING, RESTAURANT, EVENT -> readVenue();
            case OTHER -> readOther();
        }
        booking.seller = findFirst(
                booking.seller,
                readText(subject, "airline", "trainCompany", "busCompany", "rentalCompany", "provider"),
                readText(reservation, "provider", "broker", "bookingAgent"),
                readText(subject, "organizer"));
        booking.text =
                join("\n", booking.text, booking.seller.equals(booking.title) ? "" : booking.seller, booking.reference);
        return booking;
    }

    private void readFlight() {
        String number = readText(subject, "flightNumber");
        String airline = readText(subject.getThing("airline", "provider"), "iataCode");
        readRide(number, number.matches("\\d{1,4}\\p{L}?") ? airline : "");
    }

    private void readRide(String number, String name) {
        Thing origin =
                subject.getThing("departureAirport", "departureStation", "departureBusStop", "departureBoatTerminal");
        Thing destination =
                subject.getThing("arrivalAirport", "arrivalStation", "arrivalBusStop", "arrivalBoatTerminal");
        booking.from = readText(origin, "iataCode", "name");
        booking.to = readText(destination, "iataCode", "name");
        booking.start = readTime("departureTime", "departureDate", "departureDay", "boardingTime");
        booking.end = readTime("arrivalTime", "arrivalDate");
        booking.identifyRide(number);
        String route = join(" – ", booking.from, booking.to);
        String names = join(" – ", readText(origin, "name"), readText(destination, "name"));
        booking.title = join(" ", name.contains(number) ? name : join(" ", name, number), route);
        booking.text = names.equals(route) ? "" : names;
        readAddress(destination);
    }

    private void readVenue() {
        BookingType type = booking.type.orElseThrow();
        boolean isHost = type == BookingType.LODGING || type == BookingType.RESTAURANT;
        Thing place = isHost || subject.listThings("location").isEmpty() ? subject : subject.getThing("location");
        booking.title = readText(subject, "name");
        booking.venue = isHost ? booking.title : readText(subject, "location");
        booking.seller = isHost ? booking.title : "";
        booking.start =
                readDayAndTime("checkinDate", "checkinTime").or(() -> readTime("startTime", "startDate", "doorTime"));
        booking.end = readDayAndTime("checkoutDate", "checkoutTime").or(() -> readTime("endTime", "endDate"));
        booking.title = findFirst(booking.title, booking.venue);
        booking.leg = PlainText.normalize(booking.title);
        booking.text = join(", ", booking.venue.equals(booking.title) ? "" : booking.venue, readAddress(place));
        booking.locate(place.getThing("geo"));
        booking.locate(place);
    }

    private void readPickup() {
        Thing pickup = reservation.getThing("pickupLocation");
        booking.venue = readText(pickup, "name");
        booking.from = booking.venue;
        booking.to = readText(reservation, "dropoffLocation");
        booking.start = readTime("pickupTime");
        booking.end = readTime("dropoffTime");
        String company = findFirst(readText(subject, "rentalCompany", "provider"), readText(reservation, "provider"));
        booking.title = findFirst(join(", ", company, booking.venue), readText(subject, "name", "model"));
        booking.leg = PlainText.normalize(findFirst(booking.venue, booking.title));
        booking.text =
                join("\n", readText(subject, "name"), readText(subject, "model"), readAddress(pickup), booking.to);
        booking.locate(pickup.getThing("geo"));
    }

    private void readOther() {
        if (!reservation.listThings("pickupTime", "pickupLocation").isEmpty()) {
            readPickup();
        } else if (!subject.listThings("departureTime", "departureBoatTerminal").isEmpty()) {
            readRide("", readText(subject, "name"));
        } else {
            readVenue();
        }
    }

    /** Sets the town and the country, and returns the whole address. */
    private String readAddress(Thing place) {
        Thing address = place.getThing("address");
        booking.town = readText(address, "addressLocality");
        booking.country = readText(address, "addressCountry");
        return join(
                ", ",
                readText(address, "streetAddress", "name"),
                join(" ", readText(address, "postalCode"), booking.town),
                readText(address, "addressRegion"),
                booking.country);
    }

    private Optional<StatedTime> readTime(String... names) {
        return Stream.of(names)
                .flatMap(name -> StatedTime.parseFirst(reservation.getText(name), subject.getText(name)).stream())
                .findFirst();
    }

    /** Either property may have the day, the time of day, or both. */
    private Optional<StatedTime> readDayAndTime(String dayName, String timeName) {
        String clock = findFirst(reservation.getText(timeName), subject.getText(timeName));
        Optional<StatedTime> day = readTime(dayName);
        if (clock.matches("T?\\d\\d?:\\d\\d.*")) {
            return day.flatMap(stated -> stated.time().isPresent()
                            ? Optional.empty()
                            : StatedTime.parse(stated.day() + " " + clock.replaceFirst("^T", "")))
                    .or(() -> day);
        }
        Optional<StatedTime> time = readTime(timeName);
        return time.filter(stated -> stated.time().isPresent()).or(() -> day).or(() -> time);
    }
}
