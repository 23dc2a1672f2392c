package datapunk.lake.bench.search;

import datapunk.lake.bench.search.XquadFile.Paragraph;
import datapunk.lake.bench.search.XquadFile.Question;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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

    /** Reads a folder with {@code xquad.LANGUAGE.json}. The message of an exception says what is wrong with it. */
    public static MixedParagraphs read(Path folder, String language) throws IOException {
        List<Paragraph> english = XquadFile.read(folder, "en").paragraphs();
        List<Paragraph> second = XquadFile.read(folder, language).paragraphs();
        if (english.isEmpty() || !questionIds(english).equals(questionIds(second))) {
            throw new IOException("the files of both languages need the same questions, and at least one");
        }
        var mixed = new MixedParagraphs(new ArrayList<>(), new Questions(), new Questions());
        for (int i = 0; i < english.size(); i++) {
            boolean isEnglish = english.get(i).article() % 2 == 0;
            Paragraph stored = (isEnglish ? english : second).get(i);
            Paragraph translated = (isEnglish ? second : english).get(i);
            mixed.texts.add(stored.text());
            mixed.first.add(
                    stored.questions().getFirst(), translated.questions().getFirst());
            mixed.last.add(stored.questions().getLast(), translated.questions().getLast());
        }
        return mixed;
    }

    private static List<String> questionIds(List<Paragraph> paragraphs) {
        return paragraphs.stream()
                .flatMap(paragraph -> Stream.of(
                        paragraph.questions().getFirst(), paragraph.questions().getLast()))
                .map(Question::id)
                .toList();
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
