package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a location source says about places is read, left out and removed only with places. */
@Tag("integrity")
class PlaceIsolationIT {
    private static final Path SAMPLES = Path.of("../formats/src/test/resources/samples");
    private static final Pattern MARK = Pattern.compile("Zq[a-z]+|47\\.1234");
    private static final Pattern PLACE_NAME = Pattern.compile(
            "(\"(?:desc|display_name|address|city)\": ?\"|\"(?:venue|location|place)\": ?\\{[^{}]*?\"name\": ?\")");

    /**
     * What the sources of locations store besides places, as feed and kind. A key without places reads their titles and
     * texts, so add one only if the reader writes no place there. Otherwise, add it to PlaceRecords.
     */
    private static final Set<String> WITHOUT_PLACES = Set.of(
            "apple.health measure",
            "apple.health sleep",
            "apple.health workout",
            "evernote note",
            "facebook post",
            "fit workout",
            "google.chat chat",
            "google.photos media",
            "homeassistant device_state",
            "homeassistant measure",
            "ics event",
            "immich media",
            "instagram post",
            "media media",
            "meta chat",
            "owntracks contact",
            "owntracks device_state",
            "tcx workout",
            "telegram chat",
            "whatsapp chat",
            "x post",
            "xmp media");

    private static final Map<String, String> FILES = Map.of(
            "2024-06.rec",
            "2024-06-15T10:31:00Z\tevent\t{'_type':'transition','event':'enter','desc':'Zqregion','lat':47.1234,'lon':8.5,'tst':1718447460}\n",
            "a/trip.json",
            "{'id':8,'name':'Zqtrip','start_date':1718409600,'end_date':1718668799,'all_steps':[{'id':81,'display_name':'Zqstep','slug':'Zqstep','description':'Diary','start_time':1718447400}]}",
            "trips.jsonl",
            "{'name':'Zqtour','started_at':'2024-06-15T00:00:00Z','ended_at':'2024-06-17T23:59:59Z','visited_countries':[]}",
            "taggings.jsonl",
            "{'tag_name':'Private','taggable_name':'Zqtag','taggable_latitude':'47.1234'}",
            "b/checkins.json",
            "{'items':[{'id':'1','createdAt':1718447400,'venue':{'name':'Zqvenue'}}]}",
            "b/guesses.json",
            "{'guess':'Zqguess','when':'2024-06-15T10:00:00Z'}",
            "Takeout/Maps/Routes/Routes.json",
            "{'to':'Zqroute'}",
            "user/user.json",
            "{'living_location':{'name':'Zqspot','lat':47.1234}}",
            "history.csv",
            "entity_id,state,last_changed\nperson.jo,Zqzone,2024-06-15T10:30:00Z\nlight.hall,Dimmed,2024-06-15T10:30:00Z\n",
            "Takeout/Drive/Maps/recipe.txt",
            "Porridge");
    private static final Set<String> ALL_MARKS = findMarks(String.join(" ", FILES.values()));

    private final LakeUnderTest lake = PackageLake.newAccount();
    private final KeyReader keys = new KeyReader(lake);

    @TempDir
    Path folder;

    private static Set<String> findMarks(String text) {
        return new TreeSet<>(
                MARK.matcher(text).results().map(MatchResult::group).toList());
    }

    private Path writeArchive() throws IOException {
        return writeArchive(FILES);
    }

    private Path writeArchive(Map<String, String> texts) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        texts.forEach((name, text) -> files.put(name, text.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
        return Files.write(folder.resolve("export.zip"), MediaLake.zip(ZipEntry.DEFLATED, files));
    }

    private Path markSamples() throws IOException {
        Path marked = Files.createDirectory(folder.resolve("samples"));
        try (Stream<Path> samples = Files.list(SAMPLES)) {
            for (Path sample : samples.toList()) {
                String text = Files.readString(sample, StandardCharsets.ISO_8859_1);
                Files.writeString(
                        marked.resolve(sample.getFileName()),
                        PLACE_NAME.matcher(text).replaceAll("$1Zqsample "),
                        StandardCharsets.ISO_8859_1);
            }
        }
        return marked;
    }

    private String load(Path file, String... without) {
        return lake.awaitEnd(lake.client.startImport(List.of(file), List.of(without), Map.of()))
                .getString("id");
    }

    private void assertStored(Set<String> marks, String... words) {
        String stored = keys.select("i::text", "stored_item i").toString();
        assertEquals(marks, findMarks(stored));
        assertEquals(
                List.of(words),
                Stream.of("Diary", "Dimmed", "Porridge")
                        .filter(stored::contains)
                        .toList());
    }

    @Test
    void aKeyWithoutPlacesFindsNoneInTheSamplesOfAnyReader() throws IOException {
        lake.load(markSamples(), writeArchive());
        List<String> formats = keys.select("format", "import_file");
        assertEquals(
                List.of(),
                FormatReaders.standard().all().stream()
                        .map(FormatReader::format)
                        .filter(format -> !formats.contains(format))
                        .toList());

        String read = keys.readEverything(keys.createKey(Stream.of(KindGroup.values())
                .filter(group -> group != KindGroup.PLACES)
                .map(KindGroup::code)
                .toList()));
        assertTrue(read.contains("Porridge") && read.contains("Dimmed"));
        assertEquals(Set.of(), findMarks(read));
        String latitude = "substring(st_y(st_centroid(geom))::text from '\\d+\\.\\d{2,4}')";
        assertEquals(
                List.of(),
                keys.select(latitude, "item").stream().filter(read::contains).toList());
        assertEquals(WITHOUT_PLACES, new TreeSet<>(keys.select("source", """
                (select s.shard_key, s.feed || ' ' || s.kind as source
                 from stream s join item i on (i.shard_key, i.stream) = (s.shard_key, s.id)
                 where s.kind not in ('stay', 'move', 'path', 'place', 'memory', 'activity_sample')
                   and not is_about_places(s.kind, s.feed, i.attributes, i.body)
                   and (i.geom is not null or s.feed in (select feed from stream where shard_key = s.shard_key and kind in ('fix', 'stay', 'place')))) s
                """)));
    }

    @Test
    void aKeyForPlacesReadsAndCountsThem() throws IOException {
        lake.load(writeArchive());
        String key = keys.createKey(List.of("places"));
        String read = keys.readEverything(key);
        assertEquals(ALL_MARKS, findMarks(read));
        assertFalse(read.contains("Porridge") || read.contains("Dimmed"));
        JsonObject day = keys.call(key, "get_day", JsonObject.of("date", "2024-06-15", "kinds", List.of("app_use")));
        assertEquals(JsonObject.of("app_use", 2), day.getJsonObject("total_by_kind"));
        assertEquals(
                JsonObject.of("document", 1),
                keys.call(keys.createKey(List.of("web", "documents")), "get_statistics", new JsonObject())
                        .getJsonObject("records"));
    }

    @Test
    void theyAreLeftOutAndRemovedWithPlaces() throws IOException {
        Path archive = writeArchive();
        String cautious = load(archive, "places");
        assertStored(Set.of(), "Dimmed", "Porridge");
        lake.client.undo(cautious);

        String first = load(archive);
        String second = load(archive);
        lake.client.remove("places", Optional.of(first));
        assertStored(ALL_MARKS, "Diary", "Dimmed", "Porridge");
        lake.client.undo(second);
        assertStored(Set.of(), "Dimmed", "Porridge");

        lake.awaitEnd(lake.client.reread(first, false, List.of("places")));
        List.of("web", "documents", "devices").forEach(group -> lake.client.remove(group, Optional.empty()));
        assertStored(ALL_MARKS, "Diary");
        lake.client.remove("places", Optional.empty());
        assertStored(Set.of());
    }

    @Test
    void theyGoWithTheirPeriodAndDoNotReturn() throws IOException {
        Path archive = writeArchive();
        String id = load(archive);
        lake.client.delete(Instant.parse("2024-06-16T00:00:00Z"), Instant.parse("2024-06-17T00:00:00Z"));
        assertStored(ALL_MARKS, "Diary", "Dimmed", "Porridge");

        Set<String> timeless = Set.of("Zqtag", "Zqroute", "Zqspot", "47.1234");
        lake.client.delete(Instant.parse("2024-06-14T22:00:00Z"), Instant.parse("2024-06-17T22:00:00Z"));
        assertStored(timeless, "Diary", "Dimmed", "Porridge");
        lake.client.undo(id);
        load(archive);
        assertStored(timeless, "Diary", "Dimmed", "Porridge");
    }

    @Test
    void theUsersOwnFilesStayDocuments() throws IOException {
        load(writeArchive(Map.of(
                "location/rent.csv", "flat,due\nZqrent,2024-06-15\n",
                "Location History essay/draft.txt", "Zqessay of 2024-06-15",
                "study.csv", "species,latitude,remark\nZqbird,12,seen 2024-06-15\n",
                "post.json", "{'text':'Zqpost of 2024-06-15','tag':{'lat':12.5}}")));
        Set<String> all = Set.of("Zqrent", "Zqessay", "Zqbird", "Zqpost");
        assertEquals(Set.of(), findMarks(keys.readEverything(keys.createKey(List.of("places")))));
        assertEquals(Set.of("Zqrent", "Zqessay"), findMarks(keys.readEverything(keys.createKey(List.of("documents")))));
        assertEquals(all, findMarks(keys.readEverything(keys.createKey(List.of("web", "places", "documents")))));

        lake.client.delete(Instant.parse("2024-06-14T00:00:00Z"), Instant.parse("2024-06-17T00:00:00Z"));
        lake.client.remove("places", Optional.empty());
        assertStored(all);
        lake.client.remove("documents", Optional.empty());
        assertStored(Set.of());
    }

    @Test
    void previewsNameTheFilesAndOtherGroupsDoNotExportThem() throws IOException {
        load(writeArchive());
        var api = new LakeHttp(lake);
        assertEquals(
                JsonArray.of("Takeout/Maps/Routes/Routes.json", "b/guesses.json", "taggings.jsonl", "user/user.json"),
                api.json("/api/kinds/places").getJsonArray("placeFiles"));
        assertEquals(
                JsonArray.of("b/guesses.json"),
                api.json("/api/deletions/preview?start=2024-06-15T00:00:00Z&end=2024-06-16T00:00:00Z")
                        .getJsonArray("placeFiles"));
        String exported = api.text("/api/export?kind=documents") + api.text("/api/export?kind=devices");
        assertTrue(exported.contains("Porridge") && exported.contains("Dimmed"));
        assertEquals(Set.of(), findMarks(exported));
        assertEquals(ALL_MARKS, findMarks(api.text("/api/export?kind=items")));
    }
}
