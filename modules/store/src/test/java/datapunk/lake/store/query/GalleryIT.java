package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Area;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.gallery.GalleryQuestions;
import datapunk.lake.bus.store.gallery.PhotoFilter;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.Observation;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import datapunk.lake.model.correction.Correction;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integrity")
class GalleryIT {
    private static final String VIEWER = "America/New_York";
    private static final PhotoFilter DATED = days(PhotoFilter.FIRST_DAY, Integer.MAX_VALUE);
    private static final PhotoFilter UNDATED = days(Change.TIMELESS, PhotoFilter.FIRST_DAY);
    private static final Optional<Shape> BERLIN = Optional.of(Shape.point(13.4, 52.5));
    private static final Optional<Shape> NOWHERE = Optional.empty();
    private static KnownLake lake;
    private static int accounts;
    private Owner owner;

    @BeforeAll
    static void open() throws SQLException {
        lake = new KnownLake();
    }

    @AfterAll
    static void close() {
        lake.close();
    }

    @BeforeEach
    void newAccount() {
        owner = new Owner(++accounts);
    }

    @Test
    void aPhotoAppearsOnceWhileItsItemsAreImportedAndUndone() throws SQLException {
        Item original = file("y/a.jpg", "2007-01-03T02:11:09", NOWHERE);
        UUID files = add(original, file("y/a-edited.jpg", "", NOWHERE), file("y/b.png", "", NOWHERE));
        assertEquals(List.of("2007-01-02 a.jpg"), titles(DATED));
        assertEquals(List.of("null b.png"), titles(UNDATED));

        Item corrected = sidecar("y/a.jpg", "2019-06-02T10:00:07", BERLIN);
        UUID sidecars = add(corrected, sidecar("y/b.png", "2020-01-01T12:00:00", NOWHERE));
        assertEquals(List.of("2020-01-01 b.png", "2019-06-02 a.jpg"), titles(DATED));
        assertEquals(List.of(), titles(UNDATED));
        JsonObject photo = photos(DATED).getLast();
        assertEquals(id(original).text(), photo.getJsonObject("file").getString("id"));
        assertEquals(photo.getString("id"), single(id(original)).getString("id"));
        assertEquals("Berlin", single(id(corrected)).getString("town"));
        assertLikeEntries();

        lake.writer.undo(new StoreWriteApi.Undo(owner, sidecars));
        assertEquals(List.of("2007-01-02 a.jpg"), titles(DATED));
        assertEquals(List.of("null b.png"), titles(UNDATED));
        lake.writer.undo(new StoreWriteApi.Undo(owner, files));
        assertEquals(
                0,
                lake.json(new GalleryQuestions.Days(owner, PhotoFilter.all(VIEWER)))
                        .getInteger("total"));
        assertEquals(
                "photo-unknown",
                assertThrows(FaultException.class, () -> single(id(original)))
                        .fault()
                        .code());
    }

    @Test
    void aLivePhotoShowsItsStillAndSoundIsLeftOut() throws SQLException {
        add(
                file("y/a.mov", "2019-06-02T10:00:05", NOWHERE),
                file("y/a.jpg", "2019-06-02T10:00:07", NOWHERE),
                file("y/song.mp3", "2019-06-02T11:00:00", NOWHERE));
        assertEquals(List.of("2019-06-02 a.jpg"), titles(DATED));
        assertEquals(
                JsonArray.of(JsonObject.of("day", "2019-06-02", "count", 2)),
                lake.json(new EntryQuestions.EntryDays(owner, VIEWER)).getJsonArray("days"));
        assertEquals(
                "image/jpeg", photos(DATED).getFirst().getJsonObject("file").getString("type"));
    }

    @Test
    void aPhotoWithoutGpsFollowsTheTimelineExceptIntoADeletedPeriod() throws SQLException {
        add(
                wallClock("y/home.jpg", "2020-05-10T08:30:00"),
                file("y/walk.jpg", "2020-05-10T09:15:00", NOWHERE),
                file("y/gps.jpg", "2020-05-10T07:00:00", BERLIN));
        assertFalse(photos(DATED).toString().contains("inferredAt"));
        assertLikeEntries();

        UUID track = add(track());
        assertLikeEntries();
        JsonObject home = photos(DATED).getLast();
        assertEquals(millis("2020-05-10T06:30:00"), home.getLong("start"));
        assertEquals(13.4, home.getJsonArray("inferredAt").getDouble(0), 1e-4);
        assertEquals(13.415, photos(DATED).getFirst().getJsonArray("inferredAt").getDouble(0), 2e-3);
        var place = new PhotoFilter(
                PhotoFilter.FIRST_DAY,
                Integer.MAX_VALUE,
                Optional.empty(),
                Optional.of(home.getString("place")),
                VIEWER);
        assertEquals(List.of("2020-05-10 gps.jpg", "2020-05-10 home.jpg"), titles(place));

        var deletion = new Correction.Delete(millis("2020-05-10T06:00:00"), millis("2020-05-10T07:30:00"));
        lake.writer.correct(new StoreApi.Correct(owner, List.of(deletion)));
        assertEquals(List.of("2020-05-10 walk.jpg"), titles(box(13, 52, 14, 53)));
        assertLikeEntries();

        lake.writer.undo(new StoreWriteApi.Undo(owner, track));
        assertEquals(List.of(), titles(box(13, 52, 14, 53)));
        assertLikeEntries();
    }

    @Test
    void pagesDaysSamplesAndClustersAgree() throws SQLException {
        int size = 4_200;
        add(IntStream.range(0, size)
                .mapToObj(i -> file(
                        "y/" + i + ".jpg",
                        Instant.parse("2021-02-01T00:00:00Z")
                                .plusSeconds(i * 1_301L)
                                .toString()
                                .replace("Z", ""),
                        Optional.of(Shape.point(i % 3 == 0 ? 179.5 : -179.5, -17))))
                .toArray(Item[]::new));
        List<JsonObject> all = new ArrayList<>();
        for (int skip = 0; skip < size; skip += 700) {
            JsonObject page = lake.json(new GalleryQuestions.Page(owner, DATED, true, skip, 700));
            assertEquals(skip + 700 < size, page.getBoolean("more"));
            all.addAll(objects(page.getJsonArray("photos")));
        }
        assertEquals(
                IntStream.range(0, size).mapToObj(i -> (size - 1 - i) + ".jpg").toList(),
                all.stream().map(photo -> photo.getString("title")).toList());
        assertEquals(
                List.of(all.get(size - 4), all.get(size - 5)),
                objects(lake.json(new GalleryQuestions.Page(owner, DATED, false, 3, 2))
                        .getJsonArray("photos")));

        JsonObject counts = lake.json(new GalleryQuestions.Days(owner, DATED));
        assertEquals(size, counts.getInteger("total"));
        for (JsonObject day : objects(counts.getJsonArray("days"))) {
            int number = (int) LocalDate.parse(day.getString("day")).toEpochDay();
            assertEquals(
                    day.getInteger("count"), photos(days(number, number + 1)).size());
        }
        assertLikeEntries(days(18_699, 18_702));

        JsonObject sample = lake.json(new GalleryQuestions.Sample(owner, DATED, 3));
        assertEquals(size, sample.getInteger("total"));
        assertEquals(
                List.of("699.jpg", "2099.jpg", "3499.jpg"),
                objects(sample.getJsonArray("photos")).stream()
                        .map(photo -> photo.getString("title"))
                        .toList());
        assertEquals(List.of(2_800, 1_400), clusters(box(179, -18, -179, -16)));
        assertEquals(List.of(1_400), clusters(box(170, -18, 180, -16)));
    }

    private List<Integer> clusters(PhotoFilter filter) {
        return objects(lake.json(new GalleryQuestions.Clusters(owner, filter, 3))
                        .getJsonArray("clusters"))
                .stream()
                .map(cluster -> cluster.getInteger("count"))
                .toList();
    }

    private void assertLikeEntries() {
        assertLikeEntries(DATED);
    }

    /** Each photo is among the entries of its day, with the same ID, time, position and file. */
    private void assertLikeEntries(PhotoFilter filter) {
        List<JsonObject> photos = photos(filter);
        assertTrue(photos.size() > 1);
        for (JsonObject photo : photos.stream()
                .filter(p -> photos.size() < 9 || photos.indexOf(p) % 20 == 0)
                .toList()) {
            var zone = ZoneId.of(photo.containsKey("place") ? photo.getString("zone") : VIEWER);
            long from = LocalDate.parse(photo.getString("day"))
                    .atStartOfDay(zone)
                    .toInstant()
                    .toEpochMilli();
            var question = new EntryQuestions.Entries(owner, new Period(from, from + Fix.DAY), VIEWER);
            JsonObject entry = objects(lake.json(question).getJsonArray("entries")).stream()
                    .filter(other -> other.getString("id").equals(photo.getString("id")))
                    .findAny()
                    .orElseThrow(() -> new AssertionError("not on its day: " + photo));
            for (String field : List.of("start", "zone", "title", "inferredAt", "file")) {
                assertEquals(entry.getValue(field), photo.getValue(field), field + " of " + photo);
            }
            assertEquals(entry.containsKey("at"), photo.containsKey("at"));
        }
    }

    /** Four hours in Berlin until 09:00 UTC, a walk of half an hour to the east, and two hours there. */
    private static Fix[] track() {
        return IntStream.rangeClosed(-240, 150)
                .mapToObj(minute -> fix(
                        millis("2020-05-10T09:00:00") + minute * 60_000L,
                        134_000_000 + Math.clamp(minute, 0, 30) * 10_000))
                .toArray(Fix[]::new);
    }

    private static Fix fix(long time, int lon) {
        int none = Fix.ScaledMeasurements.NONE;
        var exact = new Fix.ScaledMeasurements(5_000, none, none, none, none);
        return new Fix(Feed.measured("gpx"), time, lon, 525_000_000, 0, exact, 0, 1, ActivitySamples.NONE, null, 0, 0);
    }

    private UUID add(Observation... observations) throws SQLException {
        UUID id = lake.load(owner, UUID.randomUUID().toString(), List.of(observations));
        lake.writer.close(new StoreWriteApi.CloseImport(owner, id, Ledger.Status.DONE, Optional.empty()));
        lake.writer.updateIndex(new StoreWriteApi.UpdateIndex(owner, true));
        return id;
    }

    private JsonObject single(ItemId id) {
        var question = new GalleryQuestions.Single(owner, id.text(), VIEWER);
        assertTrue(question.key().contains(id.text()), "the cache needs a key");
        return lake.json(question);
    }

    private List<JsonObject> photos(PhotoFilter filter) {
        return objects(lake.json(new GalleryQuestions.Page(owner, filter, true, 0, 1_000))
                .getJsonArray("photos"));
    }

    /** Also checks that the stored counts have followed the photos. */
    private List<String> titles(PhotoFilter filter) {
        JsonObject stored = lake.json(new GalleryQuestions.Days(owner, PhotoFilter.all(VIEWER)));
        assertEquals(
                lake.json(new GalleryQuestions.Days(owner, DATED)).getJsonArray("days"), stored.getJsonArray("days"));
        assertEquals(photos(UNDATED).size(), stored.getInteger("undated"));
        return photos(filter).stream()
                .map(photo -> photo.getString("day") + " " + photo.getString("title"))
                .toList();
    }

    private static List<JsonObject> objects(JsonArray array) {
        return IntStream.range(0, array.size()).mapToObj(array::getJsonObject).toList();
    }

    private static PhotoFilter days(int from, int to) {
        return new PhotoFilter(from, to, Optional.empty(), Optional.empty(), VIEWER);
    }

    private static PhotoFilter box(double west, double south, double east, double north) {
        var box = new Area.Box(west, south, east, north);
        return new PhotoFilter(PhotoFilter.FIRST_DAY, Integer.MAX_VALUE, Optional.of(box), Optional.empty(), VIEWER);
    }

    private static long millis(String utc) {
        return Instant.parse(utc + "Z").toEpochMilli();
    }

    private static ItemId id(Item item) {
        return new ItemId(item.span().start().orElse(ItemId.NO_TIME), item.id());
    }

    private static Item file(String path, String time, Optional<Shape> position) {
        String type = switch (path.substring(path.length() - 3)) {
            case "mov" -> "video/quicktime";
            case "mp3" -> "audio/mpeg";
            default -> "image/jpeg";
        };
        return item("media", path, time, position, JsonObject.of("type", type, "bytes", 1234));
    }

    private static Item wallClock(String path, String time) {
        return item("media", path, time, NOWHERE, JsonObject.of("type", "image/jpeg", "utcAssumed", true));
    }

    private static Item sidecar(String path, String time, Optional<Shape> position) {
        return item("google.photos", path, time, position, new JsonObject());
    }

    private static Item item(String feed, String path, String time, Optional<Shape> position, JsonObject attributes) {
        UUID id = UUID.nameUUIDFromBytes((feed + path).getBytes(StandardCharsets.UTF_8));
        String name = path.substring(2);
        return new Item(
                id,
                id,
                Feed.measured(feed),
                ObservationKind.MEDIA,
                time.isEmpty() ? Span.TIMELESS : Span.at(millis(time)),
                position,
                new Texts(name, "", List.of(), List.of(), List.of(name)),
                attributes
                        .put("folder", path.substring(0, 1))
                        .put("fileName", name)
                        .encode(),
                Optional.empty(),
                0);
    }
}
