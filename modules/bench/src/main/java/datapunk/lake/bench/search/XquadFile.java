package datapunk.lake.bench.search;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The paragraphs of XQuAD in one language. */
public record XquadFile(String language, List<Paragraph> paragraphs) {
    /** A question with its labelled answer, which is a part of its paragraph. */
    public record Question(String id, String text, String answer) {}

    /** A paragraph with the position of its article, and at least one question. */
    public record Paragraph(int article, String text, List<Question> questions) {}

    /** Reads {@code xquad.LANGUAGE.json} in a folder. The message of an exception says what is wrong with it. */
    public static XquadFile read(Path folder, String language) throws IOException {
        String name = "xquad." + language + ".json";
        if (!Files.isRegularFile(folder.resolve(name))) {
            throw new IOException("it has no " + name);
        }
        List<Paragraph> paragraphs = new ArrayList<>();
        try {
            JsonArray articles = field(new JsonObject(Files.readString(folder.resolve(name))), "data", JsonArray.class);
            for (int article = 0; article < articles.size(); article++) {
                for (Object paragraph : field(articles.getValue(article), "paragraphs", JsonArray.class)) {
                    List<Question> questions = readList(paragraph, "qas").stream()
                            .map(XquadFile::readQuestion)
                            .toList();
                    paragraphs.add(new Paragraph(article, field(paragraph, "context", String.class), questions));
                }
            }
        } catch (DecodeException e) {
            throw new IOException(name + " is not in the format of XQuAD: " + e.getMessage(), e);
        }
        return new XquadFile(language, paragraphs);
    }

    private static Question readQuestion(Object question) {
        return new Question(
                field(question, "id", String.class),
                field(question, "question", String.class),
                field(readList(question, "answers").getValue(0), "text", String.class));
    }

    private static JsonArray readList(Object parent, String name) {
        JsonArray list = field(parent, name, JsonArray.class);
        if (list.isEmpty()) {
            throw new DecodeException("\"" + name + "\" is empty");
        }
        return list;
    }

    private static <T> T field(@Nullable Object parent, String name, Class<T> type) {
        if (parent instanceof JsonObject object && type.isInstance(object.getValue(name))) {
            return type.cast(object.getValue(name));
        }
        throw new DecodeException("\"" + name + "\" is missing or invalid");
    }
}
