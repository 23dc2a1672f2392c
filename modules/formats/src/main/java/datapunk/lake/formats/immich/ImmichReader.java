package datapunk.lake.formats.immich;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the assets that a sync has retrieved from Immich: {@code {"immichAssets": […]}}, each an
 * {@code AssetResponseDto} of its API. An asset is identified by its ID.
 */
public final class ImmichReader implements FormatReader {
    /** The feed of the assets. */
    public static final Feed FEED = Feed.measured("immich");

    /** The field that lists the assets. */
    public static final String ASSETS = "immichAssets";

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern CLOCK = Pattern.compile("(\\d{1,4}):(\\d\\d):(\\d\\d(?:\\.\\d{1,9})?)");
    private static final long MAX_OFFSET_MINUTES = 18 * 60;
    /** A file can be created a little before it is last modified. */
    private static final long FILE_TIME_MILLIS = 10_000;

    private static final Map<String, String> TYPES = Map.of("IMAGE", "image/*", "VIDEO", "video/*", "AUDIO", "audio/*");

    /** The ID of the item that an asset becomes. */
    public static UUID itemId(String assetId) {
        return ItemRecord.of(FEED, ObservationKind.MEDIA, 0)
                .key(assetId)
                .build()
                .id();
    }

    @Override
    public String format() {
        return "immich-assets";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Immich",
                "A connected Immich server",
                "time, location, description, named people, camera and size of photos and videos",
                "the files, which stay in Immich; albums, tags and exposure settings");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        return outline.root() == JsonOutline.Root.OBJECT && outline.hasAny(ASSETS) ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var elements = new JsonElementReader(content.bytes(), Set.of(ASSETS), Set.of());
        for (Optional<JsonElement> next = elements.next(); next.isPresent(); next = elements.next()) {
            sink.count("assets");
            asset(next.get(), sink);
        }
        elements.damage().ifPresent(sink::partial);
    }

    private static void asset(JsonElement element, Sink sink) {
        JsonTree asset = element.tree();
        Optional<String> id = asset.get("id").text().filter(ID.asMatchPredicate());
        Optional<ParsedTimestamp> time = ParsedTimestamp.of(asset.get("fileCreatedAt"));
        if (element.rejectReason().isPresent() || id.isEmpty()) {
            sink.reject(element.rejectReason().orElse("id-missing"), "id", element.position(), element.fragment());
        } else if (time.isEmpty()) {
            sink.reject("time-missing", "fileCreatedAt", element.position(), element.fragment());
        } else {
            String name = asset.get("originalFileName").text().orElse("");
            sink.record(ItemRecord.of(FEED, ObservationKind.MEDIA, element.position())
                    .key(id.get())
                    .at(time.get().millis())
                    .shape(position(asset.get("exifInfo")))
                    .title(name)
                    .body(asset.at("exifInfo", "description").text().orElse(""))
                    .people(asset.get("people").items().stream()
                            .flatMap(person -> person.get("name").nonBlankText().stream())
                            .toList())
                    .attributes(attributes(asset, id.get(), time.get().millis()))
                    .build());
        }
    }

    /** Latitude 0, longitude 0 stands for none. */
    private static Optional<Shape> position(JsonTree exif) {
        OptionalDouble latitude = exif.get("latitude").number();
        OptionalDouble longitude = exif.get("longitude").number();
        if (latitude.isEmpty()
                || longitude.isEmpty()
                || (latitude.getAsDouble() == 0 && longitude.getAsDouble() == 0)) {
            return Optional.empty();
        }
        return Optional.of(Shape.point(longitude.getAsDouble(), latitude.getAsDouble()));
    }

    private static @Nullable String attributes(JsonTree asset, String id, long millis) {
        JsonTree exif = asset.get("exifInfo");
        var attributes = new AttributesBuilder();
        attributes.put("assetId", id);
        asset.get("version").text().ifPresent(version -> attributes.put("version", version));
        attributes.put(
                "type",
                asset.get("originalMimeType")
                        .nonBlankText()
                        .orElse(TYPES.getOrDefault(asset.get("type").text().orElse(""), "application/octet-stream")));
        putNumber(attributes, "bytes", exif.get("fileSizeInByte").wholeNumber());
        putNumber(attributes, "width", exif.get("exifImageWidth").wholeNumber());
        putNumber(attributes, "height", exif.get("exifImageHeight").wholeNumber());
        double seconds = seconds(asset.get("duration"));
        if (seconds > 0 && Double.isFinite(seconds)) {
            attributes.putJson("seconds", Double.toString(seconds));
        }
        putOffset(attributes, asset, millis);
        for (String name : List.of("make", "model")) {
            exif.get(name).nonBlankText().ifPresent(value -> attributes.put(name, value));
        }
        if (asset.get("isFavorite").booleanValue().orElse(false)) {
            attributes.putJson("isFavorite", "true");
        }
        List<String> stacked = asset.get("stacked").items().stream()
                .flatMap(item -> item.text().filter(ID.asMatchPredicate()).stream())
                .toList();
        if (!stacked.isEmpty()) {
            attributes.putJson("stacked", "[\"" + String.join("\",\"", stacked) + "\"]");
        }
        return attributes.build();
    }

    /** Without a zone, Immich stores a camera's clock as UTC. Without an Exif date, it stores the file time as both. */
    private static void putOffset(AttributesBuilder attributes, JsonTree asset, long millis) {
        Optional<String> zone = asset.at("exifInfo", "timeZone").nonBlankText();
        long offset = ParsedTimestamp.of(asset.get("localDateTime"))
                .map(clock -> Math.round((clock.millis() - millis) / 60_000.0))
                .orElse(Long.MAX_VALUE);
        boolean isFileTime = ParsedTimestamp.of(asset.get("fileModifiedAt"))
                .filter(modified -> Math.abs(modified.millis() - millis) <= FILE_TIME_MILLIS)
                .isPresent();
        if (offset == 0 && isFileTime) {
            zone.ifPresent(name -> putNumber(attributes, "utcOffsetMinutes", offsetMinutes(name, millis)));
        } else if (zone.isPresent() && Math.abs(offset) <= MAX_OFFSET_MINUTES) {
            putNumber(attributes, "utcOffsetMinutes", OptionalLong.of(offset));
        } else if (offset == 0) {
            attributes.putJson("utcAssumed", "true");
        }
    }

    private static OptionalLong offsetMinutes(String zone, long millis) {
        try {
            ZoneOffset offset = ZoneId.of(zone).getRules().getOffset(Instant.ofEpochMilli(millis));
            return OptionalLong.of(offset.getTotalSeconds() / 60);
        } catch (DateTimeException _) {
            return OptionalLong.empty();
        }
    }

    /** Immich 3 gives milliseconds, and earlier versions a text such as {@code 0:01:05.50000}. */
    private static double seconds(JsonTree duration) {
        Matcher clock = CLOCK.matcher(duration.text().orElse(""));
        if (clock.matches()) {
            return 3600.0 * Integer.parseInt(clock.group(1))
                    + 60.0 * Integer.parseInt(clock.group(2))
                    + Double.parseDouble(clock.group(3));
        }
        return duration.number().orElse(0) / 1000;
    }

    private static void putNumber(AttributesBuilder attributes, String name, OptionalLong number) {
        number.ifPresent(value -> attributes.putJson(name, Long.toString(value)));
    }
}
