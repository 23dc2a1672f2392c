package datapunk.lake.sample.everyday.files;

import datapunk.lake.sample.everyday.files.Thing.Photo;
import datapunk.lake.sample.life.Address;
import datapunk.lake.sample.life.LifeGenerator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The files that only the demo has, so that it shows every feature. */
public final class DemoFiles {
    private static final int ALBUM_SIZE = 16;
    private static final List<Address> HOLIDAYS = List.of(
            new Address("Portugal", 39.5, -8.5, 0, 350_000),
            new Address("The Alps", 46.6, 9, 0, 300_000),
            new Address("New York", 40.7, -74, 0, 200_000),
            new Address("Japan", 35, 137, 0, 700_000),
            new Address("New Zealand", -41, 173, 0, 900_000));

    private DemoFiles() {}

    /** Makes PDFs. */
    @FunctionalInterface
    public interface Printer {
        /** Returns a PDF of one page. */
        byte[] print(LocalDate created, String text);
    }

    /** Writes the PDFs that are in Drive, and returns the others by the second of their mail. */
    public static Map<Long, ThingFiles.Attachment> writePapers(
            List<Thing> things, ThingFiles.Pictures binaries, Printer printer) throws IOException {
        Map<Long, ThingFiles.Attachment> attachments = new HashMap<>();
        for (Thing.Paper paper : ThingFiles.only(Thing.Paper.class, things)) {
            byte[] pdf = printer.print(
                    LocalDate.ofInstant(Instant.ofEpochSecond(paper.second()), LifeGenerator.ZONE), paper.text());
            if (paper.isAttached()) {
                attachments.put(
                        paper.second(),
                        new ThingFiles.Attachment(
                                paper.name(), Base64.getMimeEncoder().encodeToString(pdf)));
            } else {
                binaries.put("Takeout/Drive/" + paper.name(), pdf);
            }
        }
        return attachments;
    }

    /** Writes the exports of the bank, Spotify, Netflix and X. */
    public static void writeServices(List<Thing> things, ThingFiles.Files files) throws IOException {
        files.put("Bank/statement.xml", BankStatement.format(ThingFiles.only(Thing.Payment.class, things)));
        files.put("Spotify/Streaming_History_Audio_0.json", formatSongs(ThingFiles.only(Thing.Song.class, things)));
        files.put("Netflix/ViewingActivity.csv", formatFilms(ThingFiles.only(Thing.Film.class, things)));
        files.put(
                "X/data/tweets.js",
                "window.YTD.tweets.part0 = " + formatPosts(ThingFiles.only(Thing.Post.class, things)));
    }

    private static String formatSongs(List<Thing.Song> songs) throws IOException {
        return JsonFiles.text(json -> {
            json.writeStartArray();
            for (Thing.Song song : songs) {
                json.writeStartObject();
                json.writeStringField(
                        "ts",
                        Instant.ofEpochSecond(song.second() + song.seconds()).toString());
                json.writeNumberField("ms_played", song.seconds() * 1000);
                json.writeStringField("master_metadata_track_name", song.title());
                json.writeStringField("master_metadata_album_artist_name", song.artist());
                json.writeStringField("master_metadata_album_album_name", song.album());
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    private static String formatFilms(List<Thing.Film> films) {
        var csv = new StringBuilder("Profile Name,Start Time,Duration,Attributes,Title,Supplemental Video Type,"
                + "Device Type,Bookmark,Latest Bookmark,Country\n");
        for (Thing.Film film : films.reversed()) {
            csv.append("Robin,%s,%s,,\"%s\",,Smart TV,%2$s,%2$s,NL (Netherlands)\n"
                    .formatted(
                            formatTime("yyyy-MM-dd HH:mm:ss", film.second()),
                            formatTime("HH:mm:ss", film.seconds()),
                            film.title()));
        }
        return csv.toString();
    }

    private static String formatPosts(List<Thing.Post> posts) throws IOException {
        return JsonFiles.text(json -> {
            json.writeStartArray();
            for (Thing.Post post : posts.reversed()) {
                json.writeStartObject();
                json.writeObjectFieldStart("tweet");
                // No real post has such a high ID.
                json.writeStringField("id_str", "900000000" + post.second());
                json.writeStringField("created_at", formatTime("EEE MMM dd HH:mm:ss Z yyyy", post.second()));
                json.writeStringField("full_text", post.text());
                json.writeEndObject();
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    private static String formatTime(String pattern, long second) {
        return JsonFiles.utc(pattern).format(Instant.ofEpochSecond(second));
    }

    /** Writes an album for each holiday, as a folder with copies of some of its photos. Every third is a favourite. */
    public static void writeAlbums(List<Thing> things, ThingFiles.Files files, ThingFiles.Pictures pictures)
            throws IOException {
        Map<String, List<Photo>> albums = new TreeMap<>();
        for (Photo photo : ThingFiles.only(Photo.class, things)) {
            HOLIDAYS.stream()
                    .filter(region -> region.metresTo(new Address("", photo.lat(), photo.lon())) < region.radius())
                    .map(region -> region.name() + formatTime(" yyyy", photo.second()))
                    .forEach(title -> albums.computeIfAbsent(title, _ -> new ArrayList<>())
                            .add(photo));
        }
        for (var album : albums.entrySet()) {
            String folder = "Takeout/Google Photos/" + album.getKey() + "/";
            files.put(folder + "metadata.json", "{\"title\":\"" + album.getKey() + "\"}");
            int step = Math.ceilDiv(album.getValue().size(), ALBUM_SIZE);
            for (int i = 0; i * step < album.getValue().size(); i++) {
                Photo photo = album.getValue().get(i * step);
                String name = folder + JsonFiles.title(photo);
                files.put(name + ".supplemental-metadata.json", JsonFiles.photo(photo, i % 3 == 0));
                pictures.put(name, photo.draw());
            }
        }
    }

    /** Writes geofences as a lake exports them. When the sample is removed, the store finds them by ID and name. */
    public static void writeGeofences(ThingFiles.Files files) throws IOException {
        for (String name : List.of("geofences.ndjson", "manifest.ndjson")) {
            try (var in = Objects.requireNonNull(DemoFiles.class.getResourceAsStream(name), name)) {
                files.put("Lake/" + name, new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
    }
}
