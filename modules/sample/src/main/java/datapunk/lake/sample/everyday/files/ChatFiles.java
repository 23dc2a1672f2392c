package datapunk.lake.sample.everyday.files;

import datapunk.lake.sample.everyday.files.Conversation.Service;
import datapunk.lake.sample.everyday.files.Thing.Chat;
import datapunk.lake.sample.life.LifeGenerator;
import datapunk.lake.sample.picture.Landscape;
import datapunk.lake.sample.picture.Scenery;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes chats as the exports of WhatsApp on Android, SMS Backup &amp; Restore and Telegram Desktop. */
final class ChatFiles {
    private static final DateTimeFormatter WHATSAPP_TIME = atHome("dd/MM/yyyy, HH:mm");
    private static final DateTimeFormatter PICTURE_DAY = atHome("yyyyMMdd");
    private static final DateTimeFormatter TELEGRAM_TIME = atHome("yyyy-MM-dd'T'HH:mm:ss");
    private static final int TELEGRAM_OWNER = 1001;
    private static final int TELEGRAM_FRIEND = 1002;

    private ChatFiles() {}

    private static DateTimeFormatter atHome(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).withZone(LifeGenerator.ZONE);
    }

    private static String time(DateTimeFormatter format, Chat chat) {
        return format.format(Instant.ofEpochSecond(chat.second()));
    }

    /** Writes chats that are in order of time. */
    static void write(List<Chat> chats, ThingFiles.Files files) throws IOException {
        for (Conversation conversation : Conversation.values()) {
            List<Chat> own = chats.stream()
                    .filter(chat -> chat.conversation() == conversation)
                    .toList();
            if (!own.isEmpty() && conversation.service == Service.WHATSAPP) {
                files.put(
                        folder(conversation) + "WhatsApp Chat with " + conversation.title + ".txt",
                        lines(own, ChatFiles::whatsApp));
            } else if (!own.isEmpty() && conversation.service == Service.TELEGRAM) {
                files.put("Chats/Telegram " + conversation.title + "/result.json", telegram(conversation, own));
            }
        }
        Map<Boolean, List<Chat>> byCall = chats.stream()
                .filter(chat -> chat.conversation().service == Service.SMS)
                .collect(Collectors.partitioningBy(chat -> chat.type() != Chat.Type.TEXT));
        backUp("sms", "smses", byCall.getOrDefault(false, List.of()), ChatFiles::sms, files);
        backUp("calls", "calls", byCall.getOrDefault(true, List.of()), ChatFiles::call, files);
    }

    static void writePictures(List<Chat> chats, ThingFiles.Pictures pictures) throws IOException {
        for (Chat chat : chats) {
            if (chat.type() == Chat.Type.PHOTO) {
                var place = chat.place();
                pictures.put(
                        folder(chat.conversation()) + pictureName(chat),
                        Landscape.png(chat.second(), place.lon(), Scenery.choose(place.name(), place.altitude()), 0));
            }
        }
    }

    private static String lines(List<Chat> chats, Function<Chat, String> line) {
        return chats.stream().map(line).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String folder(Conversation conversation) {
        return "Chats/WhatsApp Chat with " + conversation.title + "/";
    }

    private static String pictureName(Chat chat) {
        return String.format(Locale.ROOT, "IMG-%s-WA%04d.png", time(PICTURE_DAY, chat), chat.second() / 60 % 1440);
    }

    private static String whatsApp(Chat chat) {
        String text = switch (chat.type()) {
            case PHOTO -> (pictureName(chat) + " (file attached)\n" + chat.text()).strip();
            case LOCATION ->
                "location: https://maps.google.com/?q="
                        + JsonFiles.rounded(chat.place().lat()) + ","
                        + JsonFiles.rounded(chat.place().lon());
            default -> chat.text();
        };
        return time(WHATSAPP_TIME, chat) + " - " + chat.sender() + ": " + text;
    }

    private static void backUp(
            String name, String root, List<Chat> chats, Function<Chat, String> element, ThingFiles.Files files)
            throws IOException {
        if (!chats.isEmpty()) {
            files.put(
                    "Chats/" + name + "-" + time(PICTURE_DAY, chats.getLast()) + "230000.xml",
                    "<?xml version='1.0' encoding='UTF-8' standalone='yes' ?>\n<" + root + " count=\"" + chats.size()
                            + "\">\n" + lines(chats, element) + "</" + root + ">\n");
        }
    }

    private static String sms(Chat chat) {
        String body = chat.text().replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
        return "  <sms protocol=\"0\" address=\"%s\" date=\"%s000\" type=\"%s\" body=\"%s\" read=\"1\" contact_name=\"%s\" />"
                .formatted(
                        chat.conversation().number,
                        chat.second(),
                        chat.isOwn() ? 2 : 1,
                        body,
                        chat.conversation().title);
    }

    /** The call log has numbers as they were dialled, without the country. */
    private static String call(Chat chat) {
        boolean isMissed = chat.type() == Chat.Type.MISSED;
        return "  <call number=\"%s\" duration=\"%s\" date=\"%s000\" type=\"%s\" contact_name=\"%s\" />"
                .formatted(
                        chat.conversation().number.replace("+31", "0"),
                        chat.seconds(),
                        chat.second(),
                        isMissed ? 3 : chat.isOwn() ? 2 : 1,
                        chat.conversation().title);
    }

    private static String telegram(Conversation conversation, List<Chat> chats) throws IOException {
        return JsonFiles.text(json -> {
            json.writeStartObject();
            json.writeStringField("name", conversation.title);
            json.writeStringField("type", "personal_chat");
            json.writeNumberField("id", TELEGRAM_FRIEND);
            json.writeArrayFieldStart("messages");
            for (int i = 0; i < chats.size(); i++) {
                Chat chat = chats.get(i);
                json.writeStartObject();
                json.writeNumberField("id", i + 1);
                json.writeStringField("type", "message");
                json.writeStringField("date", time(TELEGRAM_TIME, chat));
                json.writeStringField("date_unixtime", Long.toString(chat.second()));
                json.writeStringField("from", chat.sender());
                json.writeStringField("from_id", "user" + (chat.isOwn() ? TELEGRAM_OWNER : TELEGRAM_FRIEND));
                if (chat.type() == Chat.Type.LOCATION) {
                    json.writeObjectFieldStart("location_information");
                    json.writeNumberField(
                            "latitude", JsonFiles.rounded(chat.place().lat()));
                    json.writeNumberField(
                            "longitude", JsonFiles.rounded(chat.place().lon()));
                    json.writeEndObject();
                }
                json.writeStringField("text", chat.text());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }
}
