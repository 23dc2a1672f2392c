package datapunk.lake.acceptance.mail;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.TwoAccounts;
import datapunk.lake.testkit.outlook.MsgWriter;
import datapunk.lake.testkit.outlook.OutlookItem;
import datapunk.lake.testkit.outlook.PstWriter;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Emails from Outlook open, are found, and are the same records as their copies in a mailbox. */
final class OutlookIT {
    private static final byte[] TICKET = "By catamaran to Amrum".getBytes(StandardCharsets.UTF_8);
    private static final String ORIGINAL = """
            From ada@example.org Thu May  2 08:30:00 2019
            Message-ID: <ferry@example.org>
            From: Ada Holm <ada@example.org>
            Date: Thu, 2 May 2019 10:30:00 +0200
            Subject: Ferry
            X-Gmail-Labels: Inbox

            We sail at noon.
            """;

    @TempDir
    private Path folder;

    private static OutlookItem createFerry() {
        return OutlookItem.createEmail("ferry", "2019-05-02T08:30:00Z", "Ferry", "We sail at noon.")
                .bytes(0x1013, "<p>We sail at <b>noon</b>.</p>".getBytes(StandardCharsets.UTF_8))
                .attach("ticket.txt", TICKET);
    }

    /** Another email has the ID and the time of that about the ferry. */
    private Path writeMailbox(String ferryFolder) throws IOException {
        try (var mailbox = new PstWriter(folder.resolve("a.pst"))) {
            mailbox.add(ferryFolder, createFerry())
                    .add("Inbox", OutlookItem.createEmail("ferry", "2019-05-02T08:30:00Z", "Bicycle", "Bring a pump."))
                    .add("Junk Email", OutlookItem.createEmail("junk", "2019-05-03T08:30:00Z", "Lottery", "You won."));
        }
        return folder.resolve("a.pst");
    }

    private String upload(LakeUnderTest lake, String name, byte[] bytes) throws IOException {
        JsonObject ledger = new LakeHttp(lake).upload(new LakeHttp.Upload(Files.write(folder.resolve(name), bytes)));
        assertEquals("done", ledger.getString("status"));
        lake.settle();
        return ledger.getString("id");
    }

    private static List<String> find(LakeUnderTest lake, String query, String field) {
        return TwoAccounts.column(
                new LakeHttp(lake).json("/api/search?mode=words&parse=true&q=" + query), "results", field);
    }

    private static String findEmail(LakeUnderTest lake, String subject) {
        List<String> ids = find(lake, "subject:" + subject, "id");
        assertEquals(1, ids.size(), subject);
        return "/api/mail/messages/" + ids.getFirst();
    }

    private static void assertFerryOpens(LakeUnderTest lake) throws Exception {
        String ferry = findEmail(lake, "ferry");
        JsonObject content = new LakeHttp(lake).json(ferry);
        assertTrue(content.encode().contains("<b>noon</b>"), content::encode);
        Object part = content.getJsonArray("attachments").getJsonObject(0).getValue("part");
        assertArrayEquals(TICKET, new MediaLake(lake).bytes(ferry + "/parts/" + part));
        assertEquals(1, find(lake, "catamaran", "id").size());
    }

    @Test
    void aMailboxIsReadInPlaceAlsoAfterOutlookHasChangedIt() throws Exception {
        try (LakeUnderTest lake = PackageLake.newAccount()) {
            var media = new MediaLake(lake);
            lake.loadInPlace(writeMailbox("Inbox/Trips"));

            assertFerryOpens(lake);
            assertEquals(List.of("Ferry"), find(lake, "label:Inbox/Trips", "title"));
            assertEquals(
                    2,
                    media.http()
                            .json("/api/mail/threads?junk=false")
                            .getJsonArray("threads")
                            .size());

            writeMailbox("A folder with a longer name");
            assertTrue(media.text(findEmail(lake, "bicycle") + "/original").contains("Subject: Bicycle"));
            assertFerryOpens(lake);

            Files.delete(folder.resolve("a.pst"));
            assertTrue(media.http().text(findEmail(lake, "lottery")).contains("You won."));
            assertEquals("404 media-moved", media.refusal(findEmail(lake, "lottery") + "/original"));
        }
    }

    @Test
    void emailsFromAnArchiveOpenAlsoAfterAnExport() throws Exception {
        try (LakeUnderTest lake = PackageLake.newAccount()) {
            var media = new MediaLake(lake);
            byte[] saved = MsgWriter.write(OutlookItem.createEmail("saved", "2020-01-01T00:00:00Z", "Saved", "Hello"));
            String id = upload(
                    lake,
                    "mail.zip",
                    MediaLake.zip(
                            ZipEntry.DEFLATED,
                            Map.of("a.pst", Files.readAllBytes(writeMailbox("Inbox")), "b/saved.msg", saved)));
            assertFerryOpens(lake);
            byte[] export = media.bytes("/api/export?originals=true");

            media.http().send(lake.request("/api/imports/" + id).DELETE());
            lake.settle();
            assertEquals(List.of(), find(lake, "catamaran", "id"));

            upload(lake, "export.zip", export);
            assertFerryOpens(lake);
            assertTrue(media.text(findEmail(lake, "saved") + "/original").contains("Subject: Saved"));
            assertTrue(media.text(findEmail(lake, "bicycle") + "/original").contains("Subject: Bicycle"));
        }
    }

    @Test
    void anEmailIsOneRecordInAnyOrderAndStaysDeleted() throws Exception {
        Map<String, byte[]> copies =
                Map.of("a.mbox", ORIGINAL.getBytes(StandardCharsets.UTF_8), "a.msg", MsgWriter.write(createFerry()));
        for (List<String> order : List.of(List.of("a.mbox", "a.msg"), List.of("a.msg", "a.mbox"))) {
            try (LakeUnderTest lake = PackageLake.newAccount()) {
                for (String name : order) {
                    upload(lake, name, copies.get(name));
                }
                assertTrue(new MediaLake(lake)
                        .text(findEmail(lake, "ferry") + "/original")
                        .contains("Subject: Ferry"));

                MemberLake.json(
                        200,
                        new LakeHttp(lake).post("/api/items/delete", JsonObject.of("ids", find(lake, "sail", "id"))));
                upload(lake, "b.pst", Files.readAllBytes(writeMailbox("Archive")));

                assertEquals(List.of(), find(lake, "sail", "id"));
                assertEquals(List.of(), find(lake, "catamaran", "id"));
                assertEquals(List.of("Bicycle"), find(lake, "pump", "title"));
                lake.settle();
                assertTrue(
                        new MediaLake(lake)
                                .text(findEmail(lake, "bicycle") + "/original")
                                .contains("Subject: Bicycle"),
                        "it is saved from the mailbox, which is replaced by its remaining records");
            }
        }
    }
}
