package datapunk.lake.formats.booking;

import static datapunk.lake.formats.booking.PlainText.findFirst;
import static datapunk.lake.formats.booking.PlainText.join;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.bank.StatedPrice;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.ItemRecord;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The content of a {@code pass.json}. Its back is not stored, because it has links and codes, and neither is a field
 * that repeats its barcode.
 */
final class WalletPass {
    private static final String[] FRONT = {"headerFields", "primaryFields", "secondaryFields", "auxiliaryFields"};
    private static final Pattern REFERENCE_KEY = Pattern.compile(
            "pnr|^.*recordlocator|recloc|filekey|auftragsnummer"
                    + "|(booking|buchungs?|confirmation|reservation|reservierungs|order)(code|id|no|nr|number|nummer|ref|reference)");

    /** The start of a boarding pass's barcode (IATA 792): the reference, both airports, the airline and the flight. */
    private static final Pattern FLIGHT_CODE =
            Pattern.compile("M\\d.{21}(.{7})([A-Z]{3})([A-Z]{3})([A-Z0-9 ]{3})[0 ]*(\\d{1,4})");

    /** A shorter barcode could be part of any text by chance. */
    private static final int MIN_CODE_LENGTH = 6;

    private final Thing json;
    private final Thing style;
    private final Thing semantics;
    private final Map<String, String> translations;
    private final Optional<Instant> made;
    private final List<Thing> barcodes;

    WalletPass(Thing json, Map<String, String> translations, Optional<Instant> made) {
        this.json = json;
        this.semantics = new Thing(json.getBudget());
        this.translations = translations;
        this.made = made;
        this.style = json.getThing("boardingPass", "eventTicket", "generic", "storeCard", "coupon");
        this.barcodes = json.listThings("barcodes", "barcode");
        semantics.complete(json.getThing("semantics"));
        listFields().forEach(field -> semantics.complete(field.getThing("semantics")));
    }

    Optional<Instant> getTimeMade() {
        return made;
    }

    /** What stays the same when the pass is updated. */
    String computeKey() {
        String serial = json.getText("serialNumber");
        return ItemRecord.key(
                json.getText("passTypeIdentifier"),
                serial,
                serial.isEmpty() ? findStart().map(StatedTime::toString).orElseGet(this::describe) : "");
    }

    String findName() {
        return join(": ", read(json, "organizationName"), read(json, "description", "logoText"));
    }

    /** Lists the fields of the front with their labels, one on each line. */
    String describe() {
        return join(
                "\n",
                style.listThings(FRONT).stream()
                        .filter(field -> !readValue(field).isEmpty())
                        .map(field -> join(": ", read(field, "label").replaceFirst(":$", ""), readValue(field)))
                        .toArray(String[]::new));
    }

    /** Reads it as a booking, unless it is a store card, a coupon, or another card without a time. */
    Optional<Booking> readBooking(Sink sink) {
        boolean isRide = has("boardingPass");
        if (has("storeCard")
                || has("coupon")
                || (!isRide && !has("eventTicket") && findStart().isEmpty())) {
            return Optional.empty();
        }
        var booking = new Booking(Optional.of(findType()), json.getBudget());
        booking.pass = computeKey();
        booking.leg = "pass";
        booking.seller = read(json, "organizationName");
        booking.reference = findReference();
        Thing price = semantics.getThing("totalPrice");
        booking.price = StatedPrice.parse(price.getText("amount"), price.getText("currencyCode"), sink);
        booking.start = findStart().or(this::findShownTime);
        booking.end = StatedTime.parse(semantics.getText("currentArrivalDate", "originalArrivalDate", "eventEndDate"));
        if (isRide) {
            readRide(booking);
        } else {
            readEvent(booking);
        }
        booking.title = findFirst(booking.title, read(json, "description", "logoText"));
        booking.start = booking.start.map(
                start -> isShown(start) ? start : findZone().map(start::moveTo).orElse(start));
        booking.text = join("\n", booking.text, describe(), booking.seller, booking.reference);
        return Optional.of(booking);
    }

    private BookingType findType() {
        if (!has("boardingPass")) {
            return has("eventTicket") ? BookingType.EVENT : BookingType.OTHER;
        }
        return switch (style.getText("transitType")) {
            case "PKTransitTypeAir" -> BookingType.FLIGHT;
            case "PKTransitTypeTrain" -> BookingType.TRAIN;
            case "PKTransitTypeBus" -> BookingType.BUS;
            default -> semantics.getText("airlineCode").isEmpty() ? BookingType.OTHER : BookingType.FLIGHT;
        };
    }

    private void readRide(Booking booking) {
        List<Thing> stops = style.listThings("primaryFields");
        booking.from = read(semantics, "departureAirportCode", "departureStationName");
        booking.to = read(semantics, "destinationAirportCode", "destinationStationName");
        booking.town = read(semantics, "destinationCityName");
        String number = findFirst(
                read(semantics, "flightCode", "vehicleNumber"),
                join(" ", read(semantics, "airlineCode"), read(semantics, "flightNumber")));
        Matcher code = FLIGHT_CODE.matcher(
                barcodes.isEmpty() ? "" : barcodes.getFirst().getText("message"));
        if (code.lookingAt()) {
            booking.reference = findFirst(booking.reference, PlainText.clean(code.group(1)));
            booking.from = findFirst(booking.from, code.group(2));
            booking.to = findFirst(booking.to, code.group(3));
            number = findFirst(number, code.group(4).strip() + " " + code.group(5));
        } else if (stops.size() > 1) {
            booking.from = findFirst(booking.from, readStop(stops.getFirst()));
            booking.to = findFirst(booking.to, readStop(stops.getLast()));
        }
        booking.title = join(" ", number, join(" – ", booking.from, booking.to));
        booking.text = join(" – ", read(semantics, "departureAirportName"), read(semantics, "destinationAirportName"));
    }

    /** Railways put the time into the value, and the station into the label. */
    private String readStop(Thing field) {
        String value = readValue(field);
        return value.isEmpty() || value.matches("\\d[-\\d:.+TZh ]*(?i:[ap]m)?") ? read(field, "label") : value;
    }

    private void readEvent(Booking booking) {
        booking.title = findFirst(read(semantics, "eventName"), readValue(style.getThing("primaryFields")));
        booking.venue =
                findFirst(read(semantics, "venueName"), findValue(Pattern.compile("venue(name)?|loc(ation)?|ort")));
        booking.town = read(semantics, "venueRegionName");
        booking.text = booking.venue;
        booking.locate(semantics.getThing("venueLocation"));
    }

    private String findReference() {
        return findFirst(read(semantics, "confirmationNumber"), findValue(REFERENCE_KEY));
    }

    private String findValue(Pattern key) {
        return listFields().stream()
                .filter(field ->
                        key.matcher(PlainText.normalize(field.getText("key"))).matches())
                .map(this::readValue)
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }

    private Optional<StatedTime> findStart() {
        return StatedTime.parseFirst(
                semantics.getText("currentDepartureDate"),
                semantics.getText("eventStartDate"),
                semantics.getThing("eventStartDateInfo").getText("date"),
                json.getText("relevantDate"),
                semantics.getText("originalDepartureDate"),
                json.getThing("relevantDates").getText("date", "relevantDate", "startDate"));
    }

    private Optional<StatedTime> findShownTime() {
        return StatedTime.parseFirst(style.listThings(FRONT).stream()
                .filter(field -> !field.getText("dateStyle", "timeStyle").isEmpty())
                .map(field -> field.getText("value"))
                .toArray(String[]::new));
    }

    /** Whether the front has this time of day, which is then on the local clock whatever its offset is. */
    private boolean isShown(StatedTime start) {
        return start.offset().isPresent()
                && start.time()
                        .map(time -> Pattern.compile(String.format(
                                Locale.ROOT,
                                "(?<![\\dT])0?(%d|%d):%02d",
                                time.getHour(),
                                time.getHour() % 12,
                                time.getMinute())))
                        .filter(clock -> clock.matcher(describe()).find())
                        .isPresent();
    }

    /** The offset of a pass may be that of its issuer, so its clock is known only from a named zone or from its places. */
    private Optional<ZoneId> findZone() {
        String name = findFirst(
                semantics.getText("departureLocationTimeZone"),
                semantics.getThing("eventStartDateInfo").getText("timeZone"));
        if (ZoneId.getAvailableZoneIds().contains(name)) {
            return Optional.of(ZoneId.of(name));
        }
        List<Thing> named = semantics.listThings("departureLocation", "venueLocation");
        List<ZoneId> zones = (named.isEmpty() ? json.listThings("locations") : named)
                .stream()
                        .flatMap(place -> Booking.readPosition(place).stream())
                        .map(position -> position.geometry().getCoordinate())
                        .map(at -> WallClock.zoneAt(at.x, at.y))
                        .distinct()
                        .toList();
        return zones.size() == 1 ? Optional.of(zones.getFirst()) : Optional.empty();
    }

    private List<Thing> listFields() {
        return Stream.concat(style.listThings(FRONT).stream(), style.listThings("backFields").stream())
                .toList();
    }

    private boolean has(String name) {
        return !json.listNested(name).isEmpty();
    }

    private String readValue(Thing field) {
        return read(field, "value");
    }

    /** Returns the first of these properties in its translation, unless it repeats a barcode. */
    private String read(Thing thing, String... names) {
        String key = thing.getText(names);
        String translated = translations.getOrDefault(key, key);
        json.getBudget().spend((long) Thing.READING_COST * translated.length());
        String text = PlainText.clean(translated);
        String plain = PlainText.normalize(text);
        boolean hasBarcode = barcodes.stream()
                .map(barcode -> PlainText.normalize(barcode.getText("message")))
                .anyMatch(code -> code.length() < MIN_CODE_LENGTH ? plain.equals(code) : plain.contains(code));
        return hasBarcode ? "" : text;
    }
}
