package datapunk.lake.bench.search;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Model-written chat messages with a query each, chatter, and subjects that none of them is about. */
enum ShortTexts {
    ENGLISH("en", 0),
    GERMAN("de", 1);

    final String code;
    private final int position;

    ShortTexts(String code, int position) {
        this.code = code;
        this.position = position;
    }

    /** The messages in the order of their queries, followed by the chatter. */
    List<String> texts() throws IOException {
        List<String> texts = new ArrayList<>(readColumn("short-texts.tsv", 2 * position));
        texts.addAll(readColumn("chatter.tsv", position));
        return texts;
    }

    List<String> queries() throws IOException {
        return readColumn("short-texts.tsv", 2 * position + 1);
    }

    List<String> absentSubjects() throws IOException {
        return readColumn("absent.tsv", position);
    }

    /** Writes the texts as a Telegram chat below a folder, and returns the file. */
    Path write(Path folder) throws IOException {
        var messages = new JsonArray();
        for (String text : texts()) {
            Instant time = KnownTexts.time(messages.size());
            messages.add(JsonObject.of("id", messages.size() + 1, "type", "message")
                    .put("date", DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time.atOffset(ZoneOffset.UTC)))
                    .put("date_unixtime", Long.toString(time.getEpochSecond()))
                    .put("from", "Kim")
                    .put("from_id", "user" + (position + 1))
                    .put("text", text));
        }
        JsonObject chat =
                JsonObject.of("name", "Kim", "type", "personal_chat", "id", position + 1, "messages", messages);
        return Files.writeString(
                Files.createDirectories(folder.resolve(code)).resolve("result.json"), chat.encodePrettily());
    }

    private static List<String> readColumn(String name, int column) throws IOException {
        try (InputStream in = Objects.requireNonNull(ShortTexts.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split("\t", -1)[column])
                    .toList();
        }
    }
}
