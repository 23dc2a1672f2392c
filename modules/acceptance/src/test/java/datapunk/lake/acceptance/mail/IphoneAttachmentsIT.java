package datapunk.lake.acceptance.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In an iPhone backup, only the messages say which files are attachments. */
@Tag("integrity")
class IphoneAttachmentsIT {
    @Test
    void messagesThatAreLeftOutStillMarkTheirFilesInAnIphoneBackup(@TempDir Path folder) throws Exception {
        Path backup = folder.resolve("backup");
        try (Connection connection =
                        DriverManager.getConnection("jdbc:sqlite:" + locate(backup, "HomeDomain-Library/SMS/sms.db"));
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("""
                create table handle (id);
                create table message (guid, text, date, is_from_me);
                create table attachment (filename);
                create table message_attachment_join (message_id, attachment_id);
                insert into message values ('A', 'Hello', 700000000, 1);
                insert into attachment values ('~/Library/SMS/Attachments/a.jpg'), ('~/Library/SMS/Attachments/b.pdf');
                insert into message_attachment_join values (1, 1), (1, 2)""");
        }
        Path samples = Path.of("../formats/src/test/resources/samples");
        Path picture =
                Files.copy(samples.resolve("photo.jpg"), locate(backup, "MediaDomain-Library/SMS/Attachments/a.jpg"));
        Path letter = Files.writeString(locate(backup, "MediaDomain-Library/SMS/Attachments/b.pdf"), "%PDF-1.4");
        Files.copy(samples.resolve("photo.heic"), locate(backup, "CameraRollDomain-Media/DCIM/own.heic"));
        LakeUnderTest lake = PackageLake.newAccount();
        lake.awaitEnd(lake.client.startImport(List.of(backup), List.of("chats"), Map.of()));
        assertEquals(
                JsonObject.of("document", 1, "media", 2), lake.client.summary().getJsonObject("features"));
        assertEquals(
                letter.getFileName() + " " + picture.getFileName(),
                lake.database().queryText("""
            select string_agg(coalesce(attributes ->> 'fileName', title), ' ' order by attributes ->> 'type')
            from chat_file join item using (shard_key, stream, t, id) where shard_key = %d
            """.formatted(lake.readAccountId())));
    }

    private static Path locate(Path backup, String file) throws Exception {
        String name = HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-1").digest(file.getBytes(StandardCharsets.UTF_8)));
        return Files.createDirectories(backup.resolve(name.substring(0, 2))).resolve(name);
    }
}
