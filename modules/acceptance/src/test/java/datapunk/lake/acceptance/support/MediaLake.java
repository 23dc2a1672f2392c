package datapunk.lake.acceptance.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.ItemId;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.ImageIO;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Reads the photos and emails of a lake through its API. */
public record MediaLake(LakeUnderTest lake) {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    public LakeHttp http() {
        return new LakeHttp(lake);
    }

    /** The URL of the item with this title in a feed. */
    public String url(String feed, String title) throws SQLException {
        try (var connection = lake.database().connect();
                var query = connection.prepareStatement("select i.id, case when isfinite(i.t) then"
                        + " (extract(epoch from i.t) * 1000)::bigint else 9223372036854775807 end from item i"
                        + " join stream s on s.id = i.stream where s.feed = ? and i.title = ? and i.shard_key = ?")) {
            query.setString(1, feed);
            query.setString(2, title);
            query.setInt(3, lake.readAccountId());
            var rows = query.executeQuery();
            assertTrue(rows.next(), title);
            return "/api/media/" + new ItemId(rows.getLong(2), rows.getObject(1, UUID.class)).text();
        }
    }

    public long count(String table) {
        return DatabaseContent.number(lake.database(), "select count(*) from " + table);
    }

    /** A request without the local key. */
    public HttpRequest.Builder anonymous(String path) {
        return HttpRequest.newBuilder(lake.request(path).build().uri());
    }

    public HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.build(), BodyHandlers.ofByteArray());
    }

    public byte[] bytes(String path) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = send(lake.request(path));
        assertEquals(200, response.statusCode(), () -> new String(response.body(), StandardCharsets.UTF_8));
        return response.body();
    }

    public String text(String path) throws IOException, InterruptedException {
        return new String(bytes(path), StandardCharsets.ISO_8859_1);
    }

    /** The status and code of a request that must fail. */
    public String refusal(HttpRequest.Builder request) {
        HttpResponse<String> response = http().send(request);
        return response.statusCode() + " " + new JsonObject(response.body()).getString("code");
    }

    public String refusal(String path) {
        return refusal(lake.request(path));
    }

    /** The width of a thumbnail. */
    public int width(String url, int size) throws IOException, InterruptedException {
        return ImageIO.read(new ByteArrayInputStream(bytes(url + "/thumbnail?size=" + size)))
                .getWidth();
    }

    public static byte[] zip(int method, Map<String, byte[]> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (var file : new TreeMap<>(files).entrySet()) {
                var entry = new ZipEntry(file.getKey());
                var crc = new CRC32();
                crc.update(file.getValue());
                entry.setMethod(method);
                entry.setSize(file.getValue().length);
                entry.setCrc(crc.getValue());
                zip.putNextEntry(entry);
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    public static byte[] tgz(Map<String, byte[]> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
            for (var file : new TreeMap<>(files).entrySet()) {
                var entry = new TarArchiveEntry(file.getKey());
                entry.setSize(file.getValue().length);
                tar.putArchiveEntry(entry);
                tar.write(file.getValue());
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    public static String mail(String subject, String text) {
        return "From: a@example.org\nMessage-ID: <" + subject
                + "@example.org>\nDate: Sat, 1 Feb 2020 10:00:00 +0000\nSubject: " + subject + "\n\n" + text + "\n\n";
    }

    public static byte[] mailbox(String... mails) {
        return Stream.of(mails)
                .map(mail -> "From a@example.org Sat Feb  1 10:00:00 2020\n" + mail)
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }
}
