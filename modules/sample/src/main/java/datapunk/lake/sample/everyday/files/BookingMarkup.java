package datapunk.lake.sample.everyday.files;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.sample.life.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;

/** Writes the schema.org JSON-LD that airlines, hotels and shops add to their mails. */
public final class BookingMarkup {
    /** What every booking and order has. */
    public record Sale(String seller, String reference, BigDecimal euros) {}

    /** A flight or a train ride. */
    public record Leg(
            boolean isFlight,
            String number,
            Address from,
            ZonedDateTime departure,
            Address to,
            ZonedDateTime arrival) {}

    private BookingMarkup() {}

    /** Describes a ticket. Each leg repeats the price of the whole. */
    public static String describeTicket(Sale sale, List<Leg> legs) {
        return write(json -> {
            json.writeStartArray();
            for (Leg leg : legs) {
                beginReservation(json, leg.isFlight() ? "FlightReservation" : "TrainReservation", sale);
                writeLeg(json, leg, sale.seller());
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    /** Describes some nights at a lodging. */
    public static String describeStay(Sale sale, Address lodging, LocalDate arrival, LocalDate departure) {
        return write(json -> {
            beginReservation(json, "LodgingReservation", sale);
            writePlace(json, "reservationFor", "LodgingBusiness", lodging);
            json.writeStringField("checkinDate", arrival.toString());
            json.writeStringField("checkoutDate", departure.toString());
            json.writeEndObject();
        });
    }

    /** Describes the order of one product. */
    public static String describeOrder(Sale sale, String product) {
        return write(json -> {
            begin(json, "Order");
            writeNamed(json, "merchant", "Organization", sale.seller());
            json.writeStringField("orderNumber", sale.reference());
            json.writeStringField("price", sale.euros().toPlainString());
            json.writeStringField("priceCurrency", "EUR");
            json.writeObjectFieldStart("acceptedOffer");
            json.writeStringField("@type", "Offer");
            writeNamed(json, "itemOffered", "Product", product);
            json.writeEndObject();
            json.writeEndObject();
        });
    }

    private static void writeLeg(JsonGenerator json, Leg leg, String carrier) throws IOException {
        String stop = leg.isFlight() ? "Airport" : "Station";
        String stopType = leg.isFlight() ? "Airport" : "TrainStation";
        json.writeObjectFieldStart("reservationFor");
        json.writeStringField("@type", leg.isFlight() ? "Flight" : "TrainTrip");
        json.writeStringField(leg.isFlight() ? "flightNumber" : "trainNumber", leg.number());
        writeNamed(json, "provider", leg.isFlight() ? "Airline" : "Organization", carrier);
        writePlace(json, "departure" + stop, stopType, leg.from());
        json.writeStringField("departureTime", DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(leg.departure()));
        writePlace(json, "arrival" + stop, stopType, leg.to());
        json.writeStringField("arrivalTime", DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(leg.arrival()));
        json.writeEndObject();
    }

    private static void begin(JsonGenerator json, String type) throws IOException {
        json.writeStartObject();
        json.writeStringField("@context", "https://schema.org");
        json.writeStringField("@type", type);
    }

    private static void beginReservation(JsonGenerator json, String type, Sale sale) throws IOException {
        begin(json, type);
        json.writeStringField("reservationNumber", sale.reference());
        json.writeStringField("reservationStatus", "https://schema.org/ReservationConfirmed");
        json.writeStringField("totalPrice", sale.euros().toPlainString());
        json.writeStringField("priceCurrency", "EUR");
    }

    private static void writeNamed(JsonGenerator json, String field, String type, String name) throws IOException {
        json.writeObjectFieldStart(field);
        json.writeStringField("@type", type);
        json.writeStringField("name", name);
        json.writeEndObject();
    }

    private static void writePlace(JsonGenerator json, String field, String type, Address place) throws IOException {
        json.writeObjectFieldStart(field);
        json.writeStringField("@type", type);
        json.writeStringField("name", place.name());
        json.writeObjectFieldStart("geo");
        json.writeStringField("@type", "GeoCoordinates");
        json.writeNumberField("latitude", place.lat());
        json.writeNumberField("longitude", place.lon());
        json.writeEndObject();
        json.writeEndObject();
    }

    private static String write(JsonFiles.Fields fields) {
        try {
            return JsonFiles.text(fields);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
