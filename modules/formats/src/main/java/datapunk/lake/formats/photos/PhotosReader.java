package datapunk.lake.formats.photos;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonDocument;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Feed.Precision;
import datapunk.lake.model.FormerItem;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.media.TakeoutAlbums;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Reads what Google Photos knows of photos, films and albums: a small JSON file for each of them. A photo is known by its
 * address, or else by its name and time, so that it is one although it lies in a year and in albums too.
 */
public final class PhotosReader implements FormatReader {
    private static final Feed FEED = new Feed(TakeoutAlbums.FEED, Precision.SECOND, false);
    private static final String TAKEN = "photoTakenTime";
    private static final String ALBUM = "albumData";
    private static final String PLACE = "geoData";
    private static final String CAMERA_PLACE = "geoDataExif";
    private static final Set<String> ALBUM_NAMES = Set.of(
            "title", "description", "access", "date", "location", "geoData", "enrichments", "sharedAlbumComments");
    private static final Set<String> ELSEWHERE =
            Set.of("title", "description", "url", "people", TAKEN, "date", PLACE, CAMERA_PLACE, "imageViews");
    private static final long LAST_SECOND = 253_402_300_799L;

    @Override
    public String format() {
        return "google-photos-sidecar";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Photos",
                "Google Takeout, “Google Photos”",
                "time, location, description, people, URL and file names of photos and videos; title,"
                        + " description and date of albums",
                "view counts");
    }

    @Override
    public boolean readsWholeArchives() {
        return true;
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** Version 2 finds more of the files that a description belongs to. Version 3 reads albums without a date. */
    @Override
    public int version() {
        return 3;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        if (outline.root() != JsonOutline.Root.OBJECT) {
            return 0;
        }
        if (outline.hasAny(TAKEN, ALBUM)) {
            return CERTAIN;
        }
        boolean album = outline.hasAny("title") && outline.hasAny("date") && outline.hasAny("description", "access");
        album |= outline.hasAny("title") && outline.hasAny("enrichments", "sharedAlbumComments");
        // Since 2025, an album may have only a title, or no field at all.
        return ALBUM_NAMES.containsAll(outline.names()) && (album || AlbumPaths.isMetadata(head.path())) ? 70 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        JsonElement element = new JsonDocument().read(content.bytes());
        JsonTree tree = element.tree();
        boolean photo = tree.get(TAKEN).isPresent();
        sink.count(photo ? "photos" : TakeoutAlbums.ELEMENT);
        if (element.rejectReason().isPresent()) {
            sink.reject(element.rejectReason().get(), "", 0, element.fragment());
        } else if (photo) {
            sink.record(photo(tree, content, sink));
        } else {
            sink.record(album(tree.get(ALBUM).isPresent() ? tree.get(ALBUM) : tree, content));
        }
    }

    private static ItemRecord photo(JsonTree photo, Content content, Sink sink) {
        String title = photo.get("title").text().orElse("");
        List<String> files = new DescribedFiles(content.name(), title, content.siblings()).find();
        List<String> people = new ArrayList<>();
        for (JsonTree person : photo.get("people").items()) {
            person.get("name").nonBlankText().ifPresent(people::add);
            sink.count("people");
        }
        if (JsonTreeWriter.toText(photo.get("trashed")).equals("true")) {
            sink.count("trashed");
            sink.assumed("Photos from the trash of Google Photos are stored, but not shown.");
        }
        Optional<String> address = photo.get("url").nonBlankText();
        String name = title.isBlank() ? files.getFirst() : title;
        return ItemRecord.of(FEED, ObservationKind.MEDIA, 0)
                .key(address.isPresent() ? "url" : "title", address.orElse(name))
                .at(time(photo.get(TAKEN)))
                .shape(position(photo.get(PLACE)).or(() -> position(photo.get(CAMERA_PLACE))))
                .title(name)
                .body(photo.get("description").text().orElse(""))
                .people(people)
                .links(address.stream().toList())
                .media(files)
                .attributes(attributes(photo, content, Optional.of(files.getFirst()))
                        .build())
                .build();
    }

    private static ItemRecord album(JsonTree album, Content content) {
        String title = album.get("title").nonBlankText().orElse(content.folder());
        AttributesBuilder attributes = attributes(album, content, Optional.empty());
        if (time(album.get("date")).isEmpty()) {
            // An older export may have this album with a date.
            var former = new FormerItem(ItemRecord.id(FEED, ItemRecord.key("album", title)), OptionalLong.empty());
            attributes.putJson(FormerItem.ATTRIBUTE, former.json());
        }
        return ItemRecord.of(FEED, ObservationKind.MEMORY, 0)
                .key("album", title)
                .at(time(album.get("date")))
                .shape(position(album.get(PLACE)))
                .title(title)
                .body(album.get("description").text().orElse(""))
                .attributes(attributes.build())
                .build();
    }

    /** A time in seconds, which is written as text; 0 stands for none. */
    private static OptionalLong time(JsonTree time) {
        long seconds = time.get("timestamp").wholeNumber().orElse(0);
        return seconds == 0 || Math.abs(seconds) > LAST_SECOND ? OptionalLong.empty() : OptionalLong.of(seconds * 1000);
    }

    /** A position; latitude 0, longitude 0 stands for none. */
    private static Optional<Shape> position(JsonTree place) {
        double latitude = place.get("latitude").number().orElse(0);
        double longitude = place.get("longitude").number().orElse(0);
        return latitude == 0 && longitude == 0 ? Optional.empty() : Optional.of(Shape.point(longitude, latitude));
    }

    /** What has no place of its own. Times lose the words that Google adds in the language of the export. */
    private static AttributesBuilder attributes(JsonTree source, Content content, Optional<String> file) {
        var attributes = new AttributesBuilder();
        file.ifPresent(name -> attributes.put("fileName", Content.alike(name)));
        if (!content.folder().isEmpty()) {
            attributes.put("folder", content.folder());
        }
        boolean corrected = position(source.get(PLACE)).isPresent();
        JsonTree place = source.get(corrected ? PLACE : CAMERA_PLACE);
        place.get("altitude").number().stream()
                .filter(altitude -> altitude != 0)
                .forEach(altitude -> attributes.putJson("altitude", Double.toString(altitude)));
        JsonTree camera = source.get(CAMERA_PLACE);
        if (corrected && position(camera).isPresent() && !position(camera).equals(position(place))) {
            attributes.putJson(CAMERA_PLACE, JsonTreeWriter.toText(camera));
        }
        for (String name : source.names()) {
            JsonTree value = source.get(name);
            OptionalLong time = time(value);
            if (time.isPresent() && !ELSEWHERE.contains(name)) {
                attributes.put(name, Instant.ofEpochMilli(time.getAsLong()).toString());
            } else if (!ELSEWHERE.contains(name)) {
                attributes.putJson(name, JsonTreeWriter.toText(value));
            }
        }
        return attributes;
    }
}
