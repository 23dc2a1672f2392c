package datapunk.lake.store.share;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.share.ShareContent;
import datapunk.lake.bus.store.share.SharedAlbum;
import datapunk.lake.bus.store.share.SharedAlbum.AlbumPhoto;
import datapunk.lake.bus.store.share.SharedView;
import datapunk.lake.geo.privacy.RouteClipper;
import datapunk.lake.model.Fix;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Builds the view of an album. A photo is withheld if its position is in a zone, or if its owner was staying in one at
 * the time. Unlike on a day, a photo without a position is shown, because no photo is put on a map. For one use.
 */
final class AlbumView {
    private static final Fault UNKNOWN =
            Fault.user("album-unknown", "Album not found. List albums with GET /api/photos/albums.");
    private static final Fault EMPTY = Fault.user(
            "album-empty",
            "The link would have no photos. Videos, pictures of chats, and photos from privacy zones or from where you often sleep are left out.");

    /** A stored time is less than this from the photo's time. */
    private static final long MARGIN = 2 * Fix.DAY;

    private final LakeSnapshot snapshot;
    private final RouteClipper zones;
    private final ShareContent.Album content;
    /** Empty for a visitor. */
    private final Optional<LinkChoices> choices;

    private final List<AlbumPhoto> shown = new ArrayList<>();

    private int fromChats;
    private int videos;
    private int withoutFile;
    private int inZones;

    AlbumView(LakeSnapshot snapshot, RouteClipper zones, ShareContent.Album content, Optional<LinkChoices> choices) {
        this.choices = choices;
        this.snapshot = snapshot;
        this.zones = zones;
        this.content = content;
    }

    /** The view is empty if the album of some chosen photos has vanished. Asking for all its photos is a fault. */
    SharedView build() {
        Optional<String> name = snapshot.rows(AlbumView.class, "album_name", content.id()).stream()
                .map(row -> row.getString(0))
                .findAny();
        if (name.isPresent()) {
            readPhotos().forEach(this::add);
        } else if (content.photos().isEmpty()) {
            throw UNKNOWN.exception();
        }
        return new SharedView(
                List.of(),
                Optional.empty(),
                Optional.of(new SharedAlbum(name, shown, new SharedAlbum.LeftOut(fromChats, videos, withoutFile))),
                Optional.empty(),
                new SharedView.Withheld(0, 0, inZones),
                choices.map(LinkChoices::build).orElse(SharedView.Choices.NONE));
    }

    /** Lists the photos one by one, so that nothing that is added to the album later is added to the link. */
    ShareContent.Album choosePhotos() {
        if (build().album().flatMap(SharedAlbum::name).isEmpty()) {
            throw UNKNOWN.exception();
        }
        LinkChoices.requirePhotos(
                content.photos(),
                shown.stream().map(AlbumPhoto::items).toList(),
                "A photo must be in this album, and must not be a video, from a chat, from a privacy zone or from a hidden place.");
        if (shown.isEmpty()) {
            throw EMPTY.exception();
        }
        return new ShareContent.Album(
                content.id(),
                Optional.of(shown.stream().map(photo -> photo.id().item()).toList()),
                content.shownPlaces());
    }

    /** The time in a visitor's ID is any number, so it is kept from overflowing. */
    private List<Row> readPhotos() {
        Optional<Long> time =
                content.only().map(id -> Math.clamp(id.time(), Long.MIN_VALUE + MARGIN, Long.MAX_VALUE - MARGIN));
        return snapshot.rows(
                AlbumView.class,
                "album_photos",
                content.id(),
                content.photos().map(some -> some.toArray(UUID[]::new)).orElse(null),
                time.map(middle -> middle - MARGIN).orElse(Long.MIN_VALUE),
                time.map(middle -> middle + MARGIN).orElse(Long.MAX_VALUE),
                content.only().map(ItemId::item).orElse(null));
    }

    private void add(Row row) {
        if (row.getBoolean("is_from_chat")) {
            fromChats++;
        } else if (row.getUUID("file_id") == null) {
            withoutFile++;
        } else if (!row.getString("type").startsWith("image/")) {
            videos++;
        } else if (isInZone(row, "lon", "lat") || isInZone(row, "stay_lon", "stay_lat")) {
            inZones++;
        } else {
            boolean isRotated = row.getBoolean("rotated");
            shown.add(new AlbumPhoto(
                    new ItemId(row.getLong("t"), row.getUUID("id")),
                    new ItemId(row.getLong("file_stored"), row.getUUID("file_id")),
                    List.of(row.getArrayOfUUIDs("items")),
                    Optional.ofNullable(row.getInteger("day")).map(LocalDate::ofEpochDay),
                    row.getInteger(isRotated ? "height" : "width"),
                    row.getInteger(isRotated ? "width" : "height")));
        }
    }

    private boolean isInZone(Row row, String lon, String lat) {
        if (row.getInteger(lon) == null) {
            return false;
        }
        double east = row.getInteger(lon) / 1e7;
        double north = row.getInteger(lat) / 1e7;
        choices.ifPresent(all -> all.offerSleepingPlacesAround(east, north));
        return zones.hides(east, north);
    }
}
