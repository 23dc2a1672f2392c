package datapunk.lake.acceptance.support;

import datapunk.lake.testkit.TestPhoto;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Chat exports with attachments, in the layouts of the services. */
public record ChatArchives(Path folder) {
    public static final String PICTURE = "00000002-PHOTO-2021-05-03-11-10-00.jpg";
    static final String CARD = "BEGIN:VCARD\nVERSION:3.0\nFN:Quince Cleo\nTEL:+491701234567\nEND:VCARD\n";

    /** The content of a file that ends in {@code .jpg} is the time on 3 May 2021 when it was taken. */
    public Path zip(String name, String... pathsAndContents) throws IOException {
        Path file = Files.createTempDirectory(folder, "export").resolve(name);
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (int i = 0; i < pathsAndContents.length; i += 2) {
                String content = pathsAndContents[i + 1];
                zip.putNextEntry(new ZipEntry(pathsAndContents[i]));
                zip.write(
                        pathsAndContents[i].endsWith(".jpg")
                                ? new TestPhoto(Instant.parse("2021-05-03T" + content + ":00Z"), 40, 30, 1).bytes()
                                : content.getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }

    public Path writeIphone() throws IOException {
        String chat = Stream.of(PICTURE, "00000003-letter.txt", "00000004-Cleo.vcf", "00000005-party.ics")
                .map(name -> "[23/05/2021, 11:10:00] Ada: \u200e<attached: " + name + ">\n")
                .collect(Collectors.joining());
        String event = """
                BEGIN:VCALENDAR
                BEGIN:VEVENT
                UID:1
                DTSTART:20210503T120000Z
                SUMMARY:Quince party
                END:VEVENT
                END:VCALENDAR
                """;
        return zip(
                "WhatsApp Chat - Ada.zip",
                PICTURE,
                "09:11",
                "00000003-letter.txt",
                "Quince letter",
                "00000004-Cleo.vcf",
                CARD,
                "00000005-party.ics",
                event,
                "_chat.txt",
                chat);
    }

    public Path writeAndroid(String person) throws IOException {
        String name = "WhatsApp Chat with " + person;
        return zip(
                name + ".zip",
                name + ".txt",
                "23/05/2021, 11:10 - " + person + ": list.txt (file attached)\n",
                "list.txt",
                "Quince for " + person);
    }

    public Path writeTelegramPages() throws IOException {
        return zip(
                "pages.zip",
                "chat/messages.html",
                "<!DOCTYPE html><html><title>Exported Data</title><div class=\"page_wrap\">Quince page</div>",
                "chat/photos/photo_1@03-05-2021_11-12-00.jpg",
                "09:12");
    }

    /** Exports of Telegram, Messenger and X among the user's own files, whose names begin with "own". */
    public Path writeMixed() throws IOException {
        String telegram = """
                {"name":"Ben","type":"personal_chat","id":1,"messages":[{"id":1,"type":"message",
                "date":"2021-05-03T11:00:00","date_unixtime":"1620032400","from":"Ben","from_id":"user1",
                "file":"files/lease.txt","text":""}]}""";
        String messenger = """
                {"participants":[{"name":"Dan"}],"messages":[{"sender_name":"Dan","timestamp_ms":1620032400000,
                "photos":[{"uri":"messages/inbox/dan_1/photos/11_22_33_n.jpg"}]}],
                "title":"Dan","thread_path":"inbox/dan_1"}""";
        return zip(
                "all.zip",
                "t/result.json",
                telegram,
                "t/files/lease.txt",
                "Quince lease",
                "messages/inbox/dan_1/message_1.json",
                messenger,
                "messages/inbox/dan_1/photos/11_22_33_n.jpg",
                "09:13",
                "data/direct_messages_media/1-x.jpg",
                "09:14",
                "data/tweets_media/own-post.jpg",
                "09:15",
                "photos/own-photo.jpg",
                "09:16",
                "own-text.txt",
                "Quince recipe");
    }
}
