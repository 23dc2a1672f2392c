package datapunk.lake.acceptance.export;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.ExportedZip;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The export of a period or a selection gives an empty account the same photos, albums, favourites and names. */
@Tag("integrity")
class WholeExportIT {
    private static final String YEAR = "from=2024-01-01&to=2025-01-01";
    private static final String GOOGLE = "Takeout/Google Photos/";
    private static final String ALBUM = "11111111111111111111111111111111";

    @TempDir
    Path folder;

    private final LakeUnderTest lake = PackageLake.newAccount();
    private final LakeHttp http = new LakeHttp(lake);
    private final Map<String, byte[]> files = new TreeMap<>();

    private void addText(String name, String text) {
        files.put(name, text.replace('\'', '"').getBytes(UTF_8));
    }

    private static byte[] drawUndated(int width) throws IOException {
        var bytes = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(width, 8, BufferedImage.TYPE_INT_RGB), "jpeg", bytes);
        return bytes.toByteArray();
    }

    private void addPhoto(String path, byte[] content, String taken, boolean isFavourite) {
        String name = path.substring(path.indexOf('/') + 1);
        files.put(GOOGLE + path, content);
        addText(
                GOOGLE + path + ".json",
                "{'title':'%s','photoTakenTime':{'timestamp':'%d'},'favorited':%s,'url':'https://photos.google.com/%1$s'}"
                        .formatted(name, Instant.parse(taken).getEpochSecond(), isFavourite));
    }

    /** The photos of other years have "elsewhen" in their names. */
    private Path writeArchive() throws IOException {
        byte[] peak = TestPhoto.at("2024-07-01T10:00:00Z").bytes();
        addPhoto("Photos from 2024/peak.jpg", peak, "2024-07-01T10:00:00Z", true);
        addPhoto("Alps/peak.jpg", peak, "2024-07-01T10:00:00Z", true);
        addText(GOOGLE + "Alps/metadata.json", "{'albumData':{'title':'The Alps','date':{'timestamp':'1750000000'}}}");
        addPhoto("Photos from 2024/scan.jpg", drawUndated(8), "2024-03-01T10:00:00Z", false);
        addPhoto("Old/elsewhen.jpg", drawUndated(9), "2019-03-01T10:00:00Z", false);
        addText(GOOGLE + "Old/metadata.json", "{'albumData':{'title':'elsewhen','date':{'timestamp':'1720000000'}}}");
        files.put("Camera/wrong-clock.jpg", TestPhoto.at("2001-01-01T10:00:00Z").bytes());
        files.put("iCloud Photos/Photos/IMG_0001.JPG", drawUndated(10));
        files.put("iCloud Photos/Photos/elsewhen.JPG", drawUndated(11));
        addText("iCloud Photos/Photos/Photo Details.csv", """
                imgName,fileChecksum,favorite,hidden,deleted,originalCreationDate,viewCount
                IMG_0001.JPG,AQ1x0sampleChecksumNumber001,yes,no,no,'Saturday May 4,2024 9:05 AM GMT',3
                elsewhen.JPG,AQ1x0sampleChecksumNumber002,no,no,no,'Saturday May 4,2019 9:05 AM GMT',3
                """);
        addText("iCloud Photos/Albums/Garden.csv", "imgName\nIMG_0001.JPG\nelsewhen.JPG\n");
        addText("Takeout/Keep/List.json", """
                {'title':'List','textContent':'Milk','isPinned':false,'isTrashed':false,'createdTimestampUsec':1720000000000000,
                 'attachments':[{'filePath':'receipt.jpg','mimetype':'image/jpeg'}]}""");
        files.put("Takeout/Keep/receipt.jpg", drawUndated(12));
        addText("Takeout/Settings.json", """
                {'modifiedTime':'2020-01-01T00:00:00Z','deviceSettings':[{'deviceTag':-19,'devicePrettyName':'New phone'},
                 {'deviceTag':7,'devicePrettyName':'elsewhen'}]}""");
        addText("Takeout/Records.json", """
                {'locations':[{'timestamp':'2024-07-01T10:00:00Z','latitudeE7':1,'longitudeE7':2,'deviceTag':-19},
                 {'timestamp':'2019-07-01T10:00:00Z','latitudeE7':1,'longitudeE7':2,'deviceTag':7}]}""");
        return Files.write(folder.resolve("all.zip"), MediaLake.zip(ZipEntry.STORED, files));
    }

    private String findPhoto(String title) {
        return ApiAccount.list(http.json("/api/photos"), "photos", "title", "id").stream()
                .filter(photo -> photo.startsWith(title))
                .findFirst()
                .orElseThrow()
                .replaceFirst(".* ", "");
    }

    private void correct(String corrections) {
        json(
                201,
                new ApiAccount(lake, lake.key())
                        .send("POST", "/api/corrections", "{'corrections':[" + corrections + "]}"));
        lake.settle();
    }

    private List<String> listTitles(String query) {
        return ApiAccount.list(http.json("/api/photos?" + query), "photos", "title").stream()
                .sorted()
                .toList();
    }

    /** The names of the photos in each album, and of all photos that have a file. */
    private Map<String, List<String>> describePhotos(String period) {
        Map<String, List<String>> photos = new TreeMap<>();
        photos.put("all", listTitles(period));
        photos.put("favourites", listTitles("favourite=true&" + period));
        for (Object listed : http.json("/api/photos/albums").getJsonArray("albums")) {
            JsonObject album = (JsonObject) listed;
            String id = URLEncoder.encode(album.getString("id"), UTF_8);
            photos.put(album.getString("title"), listTitles("album=" + id + "&" + period));
        }
        photos.values().removeIf(List::isEmpty);
        return photos;
    }

    @Test
    void photosKeepTheirPartsAlbumsAndFavouritesAndDevicesTheirNames() throws Exception {
        lake.load(writeArchive());
        correct("{'kind':'retime-photo','photo':'%s','local_time':'2024-02-02T10:00'}"
                .formatted(findPhoto("wrong-clock")));
        correct("""
                {'kind':'create-album','album':'%s','name':'Best'},
                {'kind':'add-to-album','album':'%1$s','photos':['%s','%s']},
                {'kind':'mark-favourite','photos':['%2$s']}""".formatted(ALBUM, findPhoto("scan"), findPhoto("elsewhen.jpg")));
        Map<String, List<String>> expected = Map.of(
                "all", List.of("IMG_0001.JPG", "peak.jpg", "scan.jpg", "wrong-clock.jpg"),
                "favourites", List.of("IMG_0001.JPG", "peak.jpg", "scan.jpg"),
                "The Alps", List.of("peak.jpg"),
                "Garden", List.of("IMG_0001.JPG"),
                "Best", List.of("scan.jpg"));
        assertEquals(expected, describePhotos(YEAR));
        List<String> ids = ApiAccount.list(http.json("/api/photos?" + YEAR), "photos", "id");
        String selection = json(201, http.post("/api/selections", JsonObject.of("ids", ids)))
                .getString("id");
        List<ExportedZip> exports = List.of(
                ExportedZip.download(lake, "?originals=true&selection=" + selection, folder.resolve("selection.zip")),
                ExportedZip.download(lake, "?originals=true&" + YEAR, folder.resolve("period.zip")));

        for (ExportedZip export : exports) {
            assertEquals(List.of(), export.find("elsewhen"));
            lake.switchToNewAccount();
            http.upload(new LakeHttp.Upload(export.file()));
            lake.settle();
            assertEquals(expected, describePhotos("from=1900-01-01"), export.file()::toString);
            assertTrue(new MediaLake(lake).bytes("/api/media/" + findPhoto("scan") + "/original").length > 0);
        }
        assertEquals(List.of("receipt.jpg"), listTitles("undated=true"), "the attachment of a note");
        assertTrue(exports.getLast().entries().keySet().stream().anyMatch(name -> name.endsWith("/receipt.jpg")));
        assertEquals(List.of("New phone"), ApiAccount.list(http.json("/api/devices"), "devices", "label"));
    }
}
