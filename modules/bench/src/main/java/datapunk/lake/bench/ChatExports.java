package datapunk.lake.bench;

import datapunk.lake.model.Fix;
import datapunk.lake.sample.text.TextGenerator;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes exports of 200 conversations that run side by side. WhatsApp has two fifths of the messages, half
 * of them in one chat; Messenger, SMS and Telegram have a fifth each. Every call writes the same bytes.
 */
public final class ChatExports {
    static final LocalDate FIRST_DAY = LocalDate.of(2019, 1, 1);
    static final int DAYS = 5 * 365;

    /** The name of the longest conversation. */
    public static final String LONGEST = "Friend 0";

    private static final int LONGEST_BURST = 20;
    private static final DateTimeFormatter WHATSAPP = DateTimeFormatter.ofPattern("dd/MM/yyyy, HH:mm", Locale.ROOT);

    private record Message(int number, long millis, boolean isOwn, String text) {
        LocalDateTime clock() {
            return LocalDateTime.ofEpochSecond(millis / 1000, 0, ZoneOffset.UTC);
        }

        String sender(int chat) {
            return isOwn ? "Me" : "Friend " + chat;
        }
    }

    private final Path folder;
    private final int fifth;
    private final LocalDate firstDay;
    private final int days;

    private ChatExports(Path folder, int messages, LocalDate firstDay, int days) {
        this.folder = folder;
        this.firstDay = firstDay;
        this.days = days;
        this.fifth = messages / 5;
    }

    /** Writes this many messages of a period into a folder, and returns the files. */
    public static List<Path> write(Path folder, int messages, LocalDate firstDay, int days) throws IOException {
        var exports = new ChatExports(Files.createDirectories(folder), messages, firstDay, days);
        exports.writeWhatsApp(0, messages - 4 * exports.fifth);
        for (int chat = 1; chat < 20; chat++) {
            exports.writeWhatsApp(chat, exports.share(chat - 1, 19));
        }
        exports.writeMessenger();
        exports.writeSms();
        exports.writeTelegram();
        try (var files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    /** The size of one of a service's conversations. A few are much longer than the others. */
    private int share(int rank, int conversations) {
        return (int) (Math.round(fifth * Math.cbrt((rank + 1.0) / conversations))
                - Math.round(fifth * Math.cbrt((double) rank / conversations)));
    }

    /** Messages come in bursts, 20 seconds apart. */
    private List<Message> generate(int chat, int count) {
        var words = new TextGenerator(chat);
        long start = firstDay.toEpochDay() * Fix.DAY;
        List<Message> messages = new ArrayList<>(count);
        long time = 0;
        for (int number = 0; number < count; number++) {
            boolean isNewBurst = number == 0 || words.number(LONGEST_BURST) == 0;
            time = Math.max(
                    time + 20_000, isNewBurst ? start + days * Fix.DAY / count * number + words.number(3_600_000) : 0);
            var text = new StringBuilder();
            words.words(words.length(1, 25), text);
            messages.add(new Message(number, time, words.number(2) == 0, text.toString()));
        }
        return messages;
    }

    private void writeWhatsApp(int chat, int count) throws IOException {
        try (Writer out = Files.newBufferedWriter(folder.resolve("WhatsApp Chat with Friend " + chat + ".txt"))) {
            for (Message message : generate(chat, count)) {
                out.write(
                        WHATSAPP.format(message.clock()) + " - " + message.sender(chat) + ": " + message.text() + "\n");
            }
        }
    }

    private void writeMessenger() throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(folder.resolve("facebook.zip")))) {
            for (int chat = 20; chat < 80; chat++) {
                var messages = new JsonArray();
                for (Message message : generate(chat, share(chat - 20, 60)).reversed()) {
                    String escaped =
                            new String(message.text().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
                    messages.add(JsonObject.of(
                            "sender_name", message.sender(chat), "timestamp_ms", message.millis(), "content", escaped));
                }
                String thread = "inbox/friend_" + (1_000_000 + chat);
                zip.putNextEntry(new ZipEntry("your_facebook_activity/messages/" + thread + "/message_1.json"));
                var people = JsonArray.of(JsonObject.of("name", "Friend " + chat), JsonObject.of("name", "Me"));
                zip.write(JsonObject.of(
                                "participants",
                                people,
                                "messages",
                                messages,
                                "title",
                                "Friend " + chat,
                                "thread_path",
                                thread)
                        .encodePrettily()
                        .getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private void writeSms() throws IOException {
        record Line(long millis, String xml) {}
        List<Line> lines = new ArrayList<>();
        for (int chat = 80; chat < 180; chat++) {
            for (Message message : generate(chat, share(chat - 80, 100))) {
                lines.add(new Line(
                        message.millis(),
                        "<sms protocol=\"0\" address=\"+447700900" + (100 + chat) + "\" date=\"" + message.millis()
                                + "\" type=\"" + (message.isOwn() ? 2 : 1) + "\" subject=\"null\" body=\""
                                + message.text()
                                + "\" read=\"1\" status=\"-1\" date_sent=\"0\" contact_name=\"Friend " + chat
                                + "\" />\n"));
            }
        }
        lines.sort(Comparator.comparingLong(Line::millis));
        try (Writer out = Files.newBufferedWriter(folder.resolve("sms.xml"))) {
            out.write("<?xml version='1.0' encoding='UTF-8' standalone='yes' ?>\n<smses count=\"" + fifth + "\">\n");
            for (Line line : lines) {
                out.write(line.xml());
            }
            out.write("</smses>\n");
        }
    }

    private void writeTelegram() throws IOException {
        try (Writer out = Files.newBufferedWriter(folder.resolve("result.json"))) {
            out.write(
                    "{\"about\":\"Here is the data you requested.\",\"personal_information\":{\"user_id\":1},\"chats\":{\"list\":[");
            for (int chat = 180; chat < 200; chat++) {
                var messages = new JsonArray();
                for (Message message : generate(chat, share(chat - 180, 20))) {
                    messages.add(JsonObject.of(
                            "id",
                            message.number() + 1,
                            "type",
                            "message",
                            "date",
                            DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(message.clock()),
                            "date_unixtime",
                            Long.toString(message.millis() / 1000),
                            "from",
                            message.sender(chat),
                            "from_id",
                            "user" + (message.isOwn() ? 1 : chat),
                            "text",
                            message.text(),
                            "text_entities",
                            JsonArray.of(JsonObject.of("type", "plain", "text", message.text()))));
                }
                out.write(JsonObject.of(
                                "name", "Friend " + chat, "type", "personal_chat", "id", chat, "messages", messages)
                        .encodePrettily());
                out.write(chat < 199 ? "," : "]}}");
            }
        }
    }
}
