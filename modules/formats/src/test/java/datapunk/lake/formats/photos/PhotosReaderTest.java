package datapunk.lake.formats.photos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.formats.chat.ChatFiles;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PhotosReaderTest {
    private static final FormatReader READER = new PhotosReader();

    private static ItemRecord photo(String json) {
        return CollectingSink.of(READER, json).only(ObservationKind.MEDIA);
    }

    private static int certainty(String json) {
        return READER.certainty(new ContentHead(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
    }

    private static List<String> files(String name, String title, String... beside) {
        return new DescribedFiles(name, title, Set.of(beside)::contains).find();
    }

    @Test
    void aPhotoHasWhatGooglePhotosKnowsOfIt() {
        ItemRecord photo = CollectingSink.of(READER, SampleFiles.all().get("google-photos-sidecar.json"))
                .only(ObservationKind.MEDIA);
        assertEquals("IMG_20210704_181500.jpg", photo.texts().title());
        assertEquals("Supper on the pier", photo.texts().body());
        assertEquals(Span.at(1_625_422_500_000L), photo.span());
        assertEquals(Optional.of(Shape.point(9.4470, 54.7937)), photo.shape(), "that of the camera");
        assertEquals(List.of("Ada", "Jens Petersen"), photo.texts().people());
        assertEquals(
                List.of("https://photos.google.com/photo/AF1QipMadeUp"),
                photo.texts().links());
        assertEquals(
                "{\"fileName\":\"IMG_20210704_181500.jpg\",\"altitude\":3.5,\"creationTime\":\"2021-07-04T20:20:00Z\""
                        + ",\"favorited\":true,\"googlePhotosOrigin\":{\"mobileUpload\":{\"deviceFolder\":"
                        + "{\"localFolderName\":\"Camera\"},\"deviceType\":\"ANDROID_PHONE\"}}}",
                photo.attributes());
    }

    @Test
    void zeroIsNoPositionAndNoTime() {
        ItemRecord photo = photo("{'title':'a.jpg','photoTakenTime':{'timestamp':'0'},"
                + "'geoData':{'latitude':0.0,'longitude':0.0},'geoDataExif':{'latitude':0.0,'longitude':0.0}}");
        assertEquals(Optional.empty(), photo.shape());
        assertEquals(Span.TIMELESS, photo.span());
    }

    @Test
    void aCorrectedPlaceKeepsThatOfTheCameraBesideIt() {
        ItemRecord photo = photo("{'title':'a.jpg','photoTakenTime':{'timestamp':'5'},"
                + "'geoData':{'latitude':1.5,'longitude':2.5},'geoDataExif':{'latitude':1.0,'longitude':2.0}}");
        assertEquals(Optional.of(Shape.point(2.5, 1.5)), photo.shape());
        assertEquals(
                "{\"fileName\":\"a.jpg\",\"geoDataExif\":{\"latitude\":1.0,\"longitude\":2.0}}", photo.attributes());
    }

    @Test
    void aPhotoInAYearAndInAnAlbumIsOneWithAndWithoutAnAddress() {
        for (String address : List.of("", ",'url':'https://photos.google.com/photo/x'")) {
            String json = "{'title':'a.jpg','photoTakenTime':{'timestamp':'1600000000'}" + address + "}";
            String text = json.replace('\'', '"');
            List<ItemRecord> items = RecordingVisitor.of(TestArchives.zip(
                            "Takeout/Photos from 2020/a.jpg.json", text, "Takeout/Sea/a.jpg.json", text))
                    .all()
                    .items();
            assertEquals(2, items.size());
            assertEquals(items.getFirst().key(), items.getLast().key());
        }
    }

    @Test
    void allDescriptionsOfAnArchiveAreOneContentAndStateTheirFolder() {
        String json = "{\"title\":\"a.jpg\",\"photoTakenTime\":{\"timestamp\":\"1600000000\"}}";
        RecordingVisitor visitor = RecordingVisitor.of(
                TestArchives.zip("T/Fotos\u00a0von 2020/a.jpg.json", json, "T/Cafe\u0301/a.json", json));
        CollectingSink sink = visitor.sinks.get("in.bin!/* (google-photos-sidecar)");
        assertTrue(sink.items().getFirst().attributes().contains("\"folder\":\"Fotos von 2020\""));
        assertTrue(sink.items().getLast().attributes().contains("\"folder\":\"Caf\u00e9\""));
        assertEquals(2, sink.counted("photos"));
    }

    @Test
    void anAlbumHasATitleAndADateInBothForms() {
        ItemRecord album = CollectingSink.of(READER, SampleFiles.all().get("google-photos-sidecar.album.json"))
                .only(ObservationKind.MEMORY);
        assertEquals("Summer at the firth", album.texts().title());
        assertEquals(Span.at(1_625_349_600_000L), album.span());

        String old = "{'albumData':{'title':'Old','description':'d','date':{'timestamp':'0'},'access':'x'}}";
        assertEquals(100, certainty(old));
        ItemRecord before = CollectingSink.of(READER, old).only(ObservationKind.MEMORY);
        assertEquals("Old", before.texts().title());
        assertEquals(Span.TIMELESS, before.span());
    }

    @Test
    void otherThingsWithATitleAndADateAreNoAlbums() {
        assertEquals(0, certainty("{'title':'x','date':'2020-01-01','text':'y'}"));
        assertEquals(0, certainty("[{'title':'x','date':'2020-01-01','description':''}]"));
        assertEquals(0, certainty("{}"));
    }

    @Test
    void damageIsRejected() {
        CollectingSink sink = CollectingSink.of(READER, "{'title':'x','photoTakenTime':{'timestamp'");
        assertEquals(List.of("json-malformed "), sink.reasons());
    }

    @Test
    void aFileIsFoundByEveryNameThatTakeoutGivesItsDescription() {
        assertEquals(List.of("a.jpg"), files("a.jpg.json", "a.jpg", "a.jpg"));
        assertEquals(List.of("a.jpg"), files("a.jpg.supplemental-metadata.json", "a.jpg", "a.jpg"));
        assertEquals(List.of("a(1).jpg"), files("a.jpg(1).json", "a.jpg", "a.jpg", "a(1).jpg"));
        assertEquals(
                List.of("a(12).jpg"), files("a.jpg.supplemental-metadata(12).json", "a.jpg", "a.jpg", "a(12).jpg"));
        assertEquals(List.of("PXL_1.mp4"), files("PXL_1.mp4.json", "TST_1.mp4", "PXL_1.mp4"), "the title was changed");
        assertEquals(List.of("Ada_s.jpg"), files("Ada_s.jpg.json", "Ada's.jpg", "Ada_s.jpg"));
        assertEquals(List.of("scan.jpg"), files("scan.json", "scan", "scan.jpg"), "a title without extension");
    }

    @Test
    void aFileIsFoundHoweverMuchOfItsNameWasCut() {
        String stem = "original_0123456789_abcdefghijklmnopqrstuvw";
        assertEquals(43, stem.length());
        for (int length = 43; length <= 46; length++) {
            String photo = stem.substring(0, length - 4) + ".jpg";
            String cut = (photo + ".supplemental-metadata").substring(0, 46);
            assertEquals(List.of(photo), files(cut + ".json", photo, photo), cut);
            assertEquals(List.of(photo), files(cut + ".json", photo), "in another part of the export");
        }
        String longName = "A very long name of a photo that somebody has written in full.jpg";
        String photo = longName.substring(0, 47) + ".jpg";
        assertEquals(List.of(photo), files(longName.substring(0, 46) + ".json", longName, photo));
        assertEquals(List.of(photo), files(longName.substring(0, 46) + ".json", longName));
        String second = longName.substring(0, 47) + "(1).jpg";
        assertEquals(List.of(second), files(longName.substring(0, 46) + "(1).json", longName, photo, second));
        String noted = "Urlaub in Knaufspesch in der Schneifel (38).JPG";
        assertEquals(List.of(noted), files(noted.substring(0, 46) + ".json", noted, noted));
    }

    @Test
    void editedCopiesAndFilmsOfLivePhotosBelongToThePhoto() {
        assertEquals(List.of("a.HEIC", "a.MP4"), files("a.HEIC.json", "a.HEIC", "a.HEIC", "a.MP4"));
        assertEquals(List.of("a.jpg", "a-bearbeitet.jpg"), files("a.jpg.json", "a.jpg", "a.jpg", "a-bearbeitet.jpg"));
        assertEquals(
                List.of("a(1).jpg", "a-edited(1).jpg"),
                files("a.jpg(1).json", "a.jpg", "a.jpg", "a(1).jpg", "a-edited.jpg", "a-edited(1).jpg"));
        assertEquals(
                List.of("a.jpg"),
                files("a.jpg.json", "a.jpg", "a.jpg", "a.mp4", "a.mp4.json"),
                "a film with a description is one of its own");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        t.zip!/Takeout/Google Снимки/Море/метаданни.json | {"title":"Море!"} | Море!
        Google Photos/Untitled(2)/metadata.json | {} | Untitled(2)
        Google フォト/海/メタデータ.json | {"title":""} | 海
        Google Myndir/Sea/metadata(1).json | {"title":"Sea"} | Sea
        Sea/metadata.json | {"title":"Sea","enrichments":[]} | Sea
        site/page/metadata.json | {"title":"Sea"} |
        Google Drive/page/metadata.json | {"title":"Sea"} |
        Google Chat/Users/unsent.json | {} |
        Takeout/Google Photos/user-generated-memory-titles.json | {"title":[]} |
        Google Photos/Sea/a.jpg.json | {} |
        """)
    void anAlbumWithoutADateIsRecognisedByItsPath(String path, String json, @Nullable String title) {
        var head = new ContentHead(json.getBytes(StandardCharsets.UTF_8)).named(path);
        assertEquals(
                Optional.ofNullable(title),
                FormatReaders.standard()
                        .find(head)
                        .map(reader -> ChatFiles.read(reader, path, json, ReadOptions.NONE)
                                .only(ObservationKind.MEMORY)
                                .texts()
                                .title()));
    }
}
