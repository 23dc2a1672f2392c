package datapunk.lake.bench.search;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Small files in the format of XQuAD. */
public final class XquadFiles {
    private XquadFiles() {}

    /**
     * Writes one article for each text, with the question at the same position and the text as its last question.
     * The first half of the text is the answer to both.
     */
    public static void write(Path folder, String language, List<String> texts, List<String> questions)
            throws IOException {
        var articles = new JsonArray();
        for (int i = 0; i < texts.size(); i++) {
            JsonArray answers = JsonArray.of(JsonObject.of(
                    "text", texts.get(i).substring(0, texts.get(i).length() / 2)));
            JsonObject question = JsonObject.of("id", "q" + i, "question", questions.get(i), "answers", answers);
            JsonObject last = JsonObject.of("id", "last" + i, "question", texts.get(i), "answers", answers);
            JsonObject paragraph = JsonObject.of("context", texts.get(i), "qas", JsonArray.of(question, last));
            articles.add(JsonObject.of("paragraphs", JsonArray.of(paragraph)));
        }
        Files.writeString(
                folder.resolve("xquad." + language + ".json"),
                JsonObject.of("data", articles).encode());
    }
}
