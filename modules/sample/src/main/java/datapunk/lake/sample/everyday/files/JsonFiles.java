package datapunk.lake.sample.everyday.files;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.sample.everyday.files.Thing.Note;
import datapunk.lake.sample.everyday.files.Thing.PageVisit;
import datapunk.lake.sample.everyday.files.Thing.Photo;
import datapunk.lake.sample.everyday.files.Thing.Played;
import datapunk.lake.sample.everyday.files.Thing.Search;
import datapunk.lake.sample.life.SeededRandom;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** The files of a Takeout that are JSON, with the names and the fields that Google gives them. */
final class JsonFiles {
    private static final JsonFactory JSON = new JsonFactory();
    private static final DateTimeFormatter FILE_TIME = utc("yyyyMMdd_HHmmss");
    private static final DateTimeFormatter WORDS = utc("MMM d, yyyy, h:mm:ss a 'UTC'");
    private static final DateTimeFormatter NOTE_TIME = utc("yyyy-MM-dd'T'HH_mm_ss");
    /** Photos are uploaded when the phone is at home again, seconds. */
    private static final int UPLOAD = 5 * 3600;

    private static final String LIST_ITEM = "- ";

    private JsonFiles() {}

    @FunctionalInterface
    interface Fields {
        void write(JsonGenerator json) throws IOException;
    }

    static DateTimeFormatter utc(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).withZone(ZoneOffset.UTC);
    }

    static String text(Fields fields) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            fields.write(json);
        }
        return text.toString();
    }

    static String title(Photo photo) {
        return "IMG_" + FILE_TIME.format(Instant.ofEpochSecond(photo.second())) + ".png";
    }

    /** Where Google Photos keeps what it knows of a photo. */
    static String name(Photo photo) {
        return pictureName(photo) + ".supplemental-metadata.json";
    }

    static String pictureName(Photo photo) {
        int year =
                Instant.ofEpochSecond(photo.second()).atOffset(ZoneOffset.UTC).getYear();
        return "Takeout/Google Photos/Photos from " + year + "/" + title(photo);
    }

    /** What Google Photos knows of a photo. */
    static String photo(Photo photo, boolean isFavourite) throws IOException {
        return text(json -> {
            json.writeStartObject();
            json.writeStringField("title", title(photo));
            json.writeStringField("description", photo.description());
            time(json, "creationTime", photo.second() + UPLOAD);
            time(json, "photoTakenTime", photo.second());
            json.writeObjectFieldStart("geoData");
            json.writeNumberField("latitude", rounded(photo.lat()));
            json.writeNumberField("longitude", rounded(photo.lon()));
            json.writeNumberField("altitude", Math.round(photo.altitude()));
            json.writeEndObject();
            if (isFavourite) {
                json.writeBooleanField("favorited", true);
            }
            if (!photo.people().isEmpty()) {
                json.writeArrayFieldStart("people");
                for (String person : photo.people()) {
                    json.writeStartObject();
                    json.writeStringField("name", person);
                    json.writeEndObject();
                }
                json.writeEndArray();
            }
            json.writeEndObject();
        });
    }

    private static void time(JsonGenerator json, String name, long second) throws IOException {
        json.writeObjectFieldStart(name);
        json.writeStringField("timestamp", Long.toString(second));
        json.writeStringField("formatted", WORDS.format(Instant.ofEpochSecond(second)));
        json.writeEndObject();
    }

    /** Degrees to the nearest metre. */
    static double rounded(double degrees) {
        return Math.round(degrees * 1e5) / 1e5;
    }

    /** Where Keep keeps a note: titles come back, so its time is in the name. */
    static String name(Note note) {
        return "Takeout/Keep/" + NOTE_TIME.format(Instant.ofEpochSecond(note.second())) + ".json";
    }

    /** A note of Keep. */
    static String note(Note note) throws IOException {
        boolean list = note.lines().stream().anyMatch(line -> line.startsWith(LIST_ITEM));
        return text(json -> {
            json.writeStartObject();
            json.writeStringField("color", list ? "YELLOW" : "DEFAULT");
            json.writeBooleanField("isTrashed", false);
            json.writeBooleanField("isPinned", false);
            json.writeBooleanField("isArchived", list);
            if (list) {
                json.writeArrayFieldStart("listContent");
                for (String line : note.lines()) {
                    json.writeStartObject();
                    json.writeStringField("text", line.startsWith(LIST_ITEM) ? line.substring(2) : line);
                    json.writeBooleanField("isChecked", line.hashCode() % 5 != 0);
                    json.writeEndObject();
                }
                json.writeEndArray();
            } else {
                json.writeStringField("textContent", String.join("\n", note.lines()));
            }
            json.writeStringField("title", note.title());
            json.writeNumberField("userEditedTimestampUsec", (note.second() + 95) * 1_000_000);
            json.writeNumberField("createdTimestampUsec", note.second() * 1_000_000);
            json.writeEndObject();
        });
    }

    /** The history of YouTube and YouTube Music. */
    static String played(List<Played> played) throws IOException {
        return text(json -> {
            json.writeStartArray();
            for (Played one : played.reversed()) {
                String product = one.isSong() ? "YouTube Music" : "YouTube";
                String address = "https://" + (one.isSong() ? "music" : "www") + ".youtube.com/watch?v=" + film(one);
                json.writeStartObject();
                activity(json, product, "Watched " + one.title(), address);
                json.writeArrayFieldStart("subtitles");
                json.writeStartObject();
                json.writeStringField("name", one.by() + (one.isSong() ? " - Topic" : ""));
                if (one.isSong()) {
                    json.writeStringField(
                            "url",
                            "https://www.youtube.com/channel/madeup_" + one.by().hashCode());
                }
                json.writeEndObject();
                json.writeEndArray();
                times(json, one.second(), "YouTube", "YouTube watch history");
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    /** An identifier that no real film has. */
    private static String film(Played played) {
        long number = SeededRandom.hash(played.title().hashCode(), played.by().hashCode());
        return "madeup_%04d".formatted(Math.floorMod(number, 10_000));
    }

    /** The questions in My Activity. */
    static String searches(List<Search> searches) throws IOException {
        return text(json -> {
            json.writeStartArray();
            for (Search search : searches.reversed()) {
                json.writeStartObject();
                String query = URLEncoder.encode(search.words(), StandardCharsets.UTF_8);
                String address = "https://www.google.com/search?q=" + query;
                activity(json, "Search", "Searched for " + search.words(), address);
                times(json, search.second(), "Search", "Web & App Activity");
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    private static void activity(JsonGenerator json, String header, String title, String address) throws IOException {
        json.writeStringField("header", header);
        json.writeStringField("title", title);
        json.writeStringField("titleUrl", address);
    }

    private static void times(JsonGenerator json, long second, String product, String control) throws IOException {
        json.writeStringField(
                "time",
                Instant.ofEpochSecond(second).plusMillis(second * 37 % 1000).toString());
        json.writeArrayFieldStart("products");
        json.writeString(product);
        json.writeEndArray();
        json.writeArrayFieldStart("activityControls");
        json.writeString(control);
        json.writeEndArray();
    }

    /** The history of Chrome. */
    static String visits(List<PageVisit> visits) throws IOException {
        return text(json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("Browser History");
            for (PageVisit visit : visits.reversed()) {
                json.writeStartObject();
                json.writeStringField("page_transition", "LINK");
                json.writeStringField("title", visit.title());
                json.writeStringField("url", visit.address());
                json.writeStringField("client_id", "bWFkZSB1cA==");
                json.writeNumberField("time_usec", visit.second() * 1_000_000 + visit.second() * 7919 % 1_000_000);
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }
}
