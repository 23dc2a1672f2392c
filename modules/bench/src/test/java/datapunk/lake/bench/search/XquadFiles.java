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

    /** Writes one article for each text, with the question at the same position and the text as its last question. */
    public static void write(Path folder, String language, List<String> texts, List<String> questions)
            throws IOException {
        var articles = new JsonArray();
        for (int i = 0; i < texts.size(); i++) {
            JsonObject question = JsonObject.of("id", "q" + i, "question", questions.get(i));
            JsonObject last = JsonObject.of("id", "last" + i, "question", texts.get(i));
            JsonObject paragraph = JsonObject.of("context", texts.get(i), "qas", JsonArray.of(question, last));
            articles.add(JsonObject.of("paragraphs", JsonArray.of(paragraph)));
        }
        Files.writeString(
                folder.resolve("xquad." + language + ".json"),
                JsonObject.of("data", articles).encode());
    }
}
