package datapunk.lake.web.share;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.Body;
import datapunk.lake.bus.BodyWriter;
import datapunk.lake.bus.Reservation;
import datapunk.lake.bus.store.Area;
import datapunk.lake.bus.store.share.Share;
import datapunk.lake.bus.store.share.ShareContent;
import datapunk.lake.bus.store.share.SharedAlbum;
import datapunk.lake.bus.store.share.SharedView;
import datapunk.lake.bus.store.share.SharedView.SharedDay;
import datapunk.lake.bus.store.share.SharedView.SharedPhoto;
import datapunk.lake.bus.store.share.SharedView.SharedPosition;
import datapunk.lake.bus.store.share.SharedView.SharedRoute;
import datapunk.lake.bus.store.share.SharedView.SharedStay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/** Writes a view. This is the whole list of fields that a visitor can get. */
final class ViewJson {
    private static final JsonFactory JSON = new JsonFactory();

    private final JsonGenerator out;

    private interface Fields<T> {
        void write(T element) throws IOException;
    }

    /** What is said about a link besides its view. */
    record Heading(String title, ShareContent content, Instant expires) {
        static Heading of(Share share) {
            return new Heading(share.title(), share.content(), share.expires());
        }
    }

    private ViewJson(JsonGenerator out) {
        this.out = out;
    }

    /** The JSON of a view. A long one takes a moment, so this must not run on an event loop. */
    static Body encode(Reservation memory, Heading heading, SharedView view, boolean isForOwner) {
        var bytes = new BodyWriter(memory);
        try (JsonGenerator out = JSON.createGenerator(bytes)) {
            out.writeStartObject();
            new ViewJson(out).writeView(heading, view);
            if (isForOwner) {
                new ViewJson(out).writeWithheld(view);
                new ViewJson(out).writeChoices(view.choices());
            }
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toBody();
    }

    private void writeView(Heading heading, SharedView view) throws IOException {
        out.writeStringField("kind", heading.content().kind());
        Optional<String> albumName = view.album().flatMap(SharedAlbum::name);
        out.writeStringField("title", heading.title().isEmpty() ? albumName.orElse("") : heading.title());
        if (heading.content() instanceof ShareContent.Days days) {
            out.writeStringField("from", days.first().toString());
            out.writeStringField("to", days.last().toString());
        } else {
            out.writeNullField("from");
            out.writeNullField("to");
        }
        out.writeStringField("expires", heading.expires().toString());
        writeOptional("bounds", view.bounds(), this::writeBounds);
        out.writeNumberField(
                "distance_m",
                view.days().stream().mapToLong(ViewJson::sumMetres).sum());
        writeOptional("position", view.position(), this::writePosition);
        writeArray("days", view.days(), this::writeDay);
        if (view.album().isPresent()) {
            writeArray("photos", view.album().get().photos(), this::writeAlbumPhoto);
        }
    }

    private void writeWithheld(SharedView view) throws IOException {
        out.writeObjectFieldStart("withheld");
        out.writeNumberField("stays", view.withheld().stays());
        out.writeNumberField("routes", view.withheld().routes());
        out.writeNumberField("photos", view.withheld().photos());
        if (view.album().isPresent()) {
            SharedAlbum.LeftOut leftOut = view.album().get().leftOut();
            out.writeNumberField("from_chats", leftOut.fromChats());
            out.writeNumberField("videos", leftOut.videos());
            out.writeNumberField("without_file", leftOut.withoutFile());
        }
        out.writeEndObject();
    }

    private void writeChoices(SharedView.Choices choices) throws IOException {
        out.writeObjectFieldStart("choices");
        writeArray("places", choices.places(), place -> {
            out.writeStringField("id", place.id());
            out.writeStringField("name", place.name());
            out.writeStringField("town", place.town());
            out.writeBooleanField("often_slept_at", place.isOftenSleptAt());
            out.writeBooleanField("hidden", place.isHidden());
        });
        writeArray("chat_photos", choices.chatPhotos(), this::writePhoto);
        out.writeEndObject();
    }

    private static long sumMetres(SharedDay day) {
        return day.routes().stream().mapToLong(SharedRoute::metres).sum();
    }

    private void writeBounds(Area.Box box) throws IOException {
        writeDegrees(box.west(), box.south(), box.east(), box.north());
    }

    private void writePosition(SharedPosition position) throws IOException {
        out.writeStartObject();
        writeLonLat(position.lon(), position.lat());
        out.writeStringField("time", Instant.ofEpochMilli(position.time()).toString());
        writeOptional("accuracy", position.accuracy(), metres -> out.writeNumber(metres.doubleValue()));
        out.writeEndObject();
    }

    private void writeDay(SharedDay day) throws IOException {
        out.writeStringField("date", day.date().toString());
        out.writeNumberField("distance_m", sumMetres(day));
        writeArray("stays", day.stays(), this::writeStay);
        writeArray("routes", day.routes(), this::writeRoute);
        writeArray("photos", day.photos(), this::writePhoto);
    }

    private void writeStay(SharedStay stay) throws IOException {
        writeTimes(stay.start(), stay.end(), stay.zone());
        writeLonLat(stay.lon(), stay.lat());
        out.writeStringField("name", stay.name());
        out.writeStringField("town", stay.town());
        out.writeStringField("country", stay.country());
    }

    private void writeRoute(SharedRoute route) throws IOException {
        writeTimes(route.path().getFirst().time(), route.path().getLast().time(), route.zone());
        out.writeStringField("mode", route.mode());
        out.writeNumberField("distance_m", route.metres());
        out.writeArrayFieldStart("path");
        for (var point : route.path()) {
            writeDegrees(point.lon(), point.lat());
        }
        out.writeEndArray();
    }

    private void writePhoto(SharedPhoto photo) throws IOException {
        out.writeStringField("id", photo.id().text());
        out.writeStringField("time", Instant.ofEpochMilli(photo.id().time()).toString());
        out.writeStringField("zone", photo.zone());
        writeLonLat(photo.lon(), photo.lat());
        out.writeNumberField("width", photo.width());
        out.writeNumberField("height", photo.height());
    }

    private void writeAlbumPhoto(SharedAlbum.AlbumPhoto photo) throws IOException {
        out.writeStringField("id", photo.id().text());
        writeOptional("day", photo.day(), day -> out.writeString(day.toString()));
        out.writeNumberField("width", photo.width());
        out.writeNumberField("height", photo.height());
    }

    /** Whole minutes, because an interpolated time could tell the length of a hidden part. */
    private void writeTimes(long start, long end, String zone) throws IOException {
        out.writeStringField(
                "start",
                Instant.ofEpochMilli(start).truncatedTo(ChronoUnit.MINUTES).toString());
        out.writeStringField(
                "end", Instant.ofEpochMilli(end).truncatedTo(ChronoUnit.MINUTES).toString());
        out.writeStringField("zone", zone);
    }

    private void writeLonLat(double lon, double lat) throws IOException {
        out.writeNumberField("lon", round(lon));
        out.writeNumberField("lat", round(lat));
    }

    private void writeDegrees(double... degrees) throws IOException {
        out.writeArray(DoubleStream.of(degrees).map(ViewJson::round).toArray(), 0, degrees.length);
    }

    private static double round(double degrees) {
        return Math.round(degrees * 1e6) / 1e6;
    }

    private <T> void writeOptional(String name, Optional<T> value, Fields<T> writer) throws IOException {
        out.writeFieldName(name);
        if (value.isPresent()) {
            writer.write(value.get());
        } else {
            out.writeNull();
        }
    }

    private <T> void writeArray(String name, List<T> elements, Fields<T> fields) throws IOException {
        out.writeArrayFieldStart(name);
        for (T element : elements) {
            out.writeStartObject();
            fields.write(element);
            out.writeEndObject();
        }
        out.writeEndArray();
    }
}
