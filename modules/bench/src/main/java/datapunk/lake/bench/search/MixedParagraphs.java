package datapunk.lake.bench.search;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The paragraphs of XQuAD, whose articles alternate between English and a second language.
 *
 * @param first the first question on each paragraph
 * @param last the last one, which more often concerns text beyond what a model reads
 */
public record MixedParagraphs(List<String> texts, Questions first, Questions last) {
    /** One question on each paragraph, in the paragraph's own language and in the other one. */
    public record Questions(List<String> own, List<String> other) {
        private Questions() {
            this(new ArrayList<>(), new ArrayList<>());
        }

        private void add(Question inOwn, Question inOther) {
            own.add(inOwn.text());
            other.add(inOther.text());
        }
    }

    private record Question(String id, String text) {}

    private record Paragraph(int article, String text, Question first, Question last) {}

    /** Reads a folder with {@code xquad.LANGUAGE.json}. The message of an exception says what is wrong with it. */
    public static MixedParagraphs read(Path folder, String language) throws IOException {
        List<Paragraph> english = readLanguage(folder, "en");
        List<Paragraph> second = readLanguage(folder, language);
        if (english.isEmpty() || !questionIds(english).equals(questionIds(second))) {
            throw new IOException("the files of both languages need the same questions, and at least one");
        }
        var mixed = new MixedParagraphs(new ArrayList<>(), new Questions(), new Questions());
        for (int i = 0; i < english.size(); i++) {
            boolean isEnglish = english.get(i).article() % 2 == 0;
            Paragraph stored = (isEnglish ? english : second).get(i);
            Paragraph translated = (isEnglish ? second : english).get(i);
            mixed.texts.add(stored.text());
            mixed.first.add(stored.first(), translated.first());
            mixed.last.add(stored.last(), translated.last());
        }
        return mixed;
    }

    private static List<String> questionIds(List<Paragraph> paragraphs) {
        return paragraphs.stream()
                .flatMap(paragraph -> Stream.of(paragraph.first(), paragraph.last()))
                .map(Question::id)
                .toList();
    }

    private static List<Paragraph> readLanguage(Path folder, String language) throws IOException {
        String name = "xquad." + language + ".json";
        if (!Files.isRegularFile(folder.resolve(name))) {
            throw new IOException("it has no " + name);
        }
        List<Paragraph> paragraphs = new ArrayList<>();
        try {
            JsonArray articles = field(new JsonObject(Files.readString(folder.resolve(name))), "data", JsonArray.class);
            for (int article = 0; article < articles.size(); article++) {
                for (Object paragraph : field(articles.getValue(article), "paragraphs", JsonArray.class)) {
                    JsonArray questions = field(paragraph, "qas", JsonArray.class);
                    paragraphs.add(new Paragraph(
                            article,
                            field(paragraph, "context", String.class),
                            readQuestion(questions, 0),
                            readQuestion(questions, questions.size() - 1)));
                }
            }
        } catch (DecodeException e) {
            throw new IOException(name + " is not in the format of XQuAD: " + e.getMessage(), e);
        }
        return paragraphs;
    }

    private static Question readQuestion(JsonArray questions, int position) {
        Object question = questions.isEmpty() ? null : questions.getValue(position);
        return new Question(field(question, "id", String.class), field(question, "question", String.class));
    }

    private static <T> T field(@Nullable Object parent, String name, Class<T> type) {
        if (parent instanceof JsonObject object && type.isInstance(object.getValue(name))) {
            return type.cast(object.getValue(name));
        }
        throw new DecodeException("\"" + name + "\" is missing or invalid");
    }

    /** Writes the texts as emails without a subject into a new folder, and returns the mailbox. */
    Path write(Path folder) throws IOException {
        // In a mailbox, a line that begins with "From " would start another email.
        List<Entry> emails = IntStream.range(0, texts.size())
                .mapToObj(i -> new Entry(
                        KnownTexts.time(i),
                        true,
                        "",
                        texts.get(i).replaceAll("(?m)^From ", " From "),
                        "kim@bench.invalid"))
                .toList();
        return ExportWriter.write(folder, emails).getFirst();
    }
}
