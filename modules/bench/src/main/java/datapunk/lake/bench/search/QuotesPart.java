package datapunk.lake.bench.search;

import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** How often the quotes of a question have its labelled answer, beside the snippets of the first three results. */
public final class QuotesPart {
    private static final int SHOWN = 3;

    private QuotesPart() {}

    /** Reports the {@code quotes_} fields of each language. */
    public static void measure(SearchRun run, List<XquadFile> files) throws IOException, InterruptedException {
        try (SearchClient client = run.startLake(true)) {
            for (XquadFile file : files) {
                run.progress("questions (" + file.language() + ")");
                measureAnswerable(run, client.lake(), file);
                measureAbsent(run, client.lake(), file);
            }
        }
    }

    private static void measureAnswerable(SearchRun run, LakeProcess lake, XquadFile file)
            throws IOException, InterruptedException {
        KnownTexts account = importNotes(run, lake, "all" + file.language(), file.paragraphs());
        List<XquadFile.Question> questions = listQuestions(file.paragraphs());
        Map<String, Double> sums = new TreeMap<>();
        for (XquadFile.Question question : questions) {
            JsonObject page = account.search(question.text());
            List<String> quotes = listTexts(page, "quotes", "text");
            List<String> snippets = listTexts(page, "results", "snippet");
            sums.merge("found", scoreFirst(SHOWN, quotes, question), Double::sum);
            sums.merge("found_baseline", scoreFirst(SHOWN, snippets, question), Double::sum);
            sums.merge("first", scoreFirst(1, quotes, question), Double::sum);
            sums.merge("first_baseline", scoreFirst(1, snippets, question), Double::sum);
            sums.merge("chars", (double) String.join("", quotes).length(), Double::sum);
            sums.merge("chars_baseline", (double) String.join("", snippets).length(), Double::sum);
        }
        String prefix = "quotes_" + file.language() + "_";
        run.report(prefix + "questions", questions.size());
        sums.forEach((name, sum) -> run.report(prefix + name, sum / questions.size()));
    }

    /** Imports every second article, and asks about the others. */
    private static void measureAbsent(SearchRun run, LakeProcess lake, XquadFile file)
            throws IOException, InterruptedException {
        KnownTexts account = importNotes(
                run,
                lake,
                "half" + file.language(),
                file.paragraphs().stream().filter(one -> one.article() % 2 == 0).toList());
        List<XquadFile.Question> questions = listQuestions(
                file.paragraphs().stream().filter(one -> one.article() % 2 == 1).toList());
        double quoted = 0;
        for (XquadFile.Question question : questions) {
            quoted += account.search(question.text()).containsKey("quotes") ? 1 : 0;
        }
        run.report("quotes_" + file.language() + "_absent", quoted / Math.max(1, questions.size()));
    }

    private static List<XquadFile.Question> listQuestions(List<XquadFile.Paragraph> paragraphs) {
        return paragraphs.stream().flatMap(one -> one.questions().stream()).toList();
    }

    private static List<String> listTexts(JsonObject page, String list, String field) {
        List<String> texts = new ArrayList<>();
        if (page.containsKey(list)) {
            page.getJsonArray(list).forEach(one -> texts.add(((JsonObject) one).getString(field)));
        }
        return texts.subList(0, Math.min(SHOWN, texts.size()));
    }

    private static double scoreFirst(int count, List<String> texts, XquadFile.Question question) {
        String answer = question.answer().replaceAll("[\\s\\p{Z}]+", " ").strip();
        return texts.stream().limit(count).anyMatch(text -> text.contains(answer)) ? 1 : 0;
    }

    /** Imports paragraphs into a new account, as notes of Google Keep without a title. */
    private static KnownTexts importNotes(
            SearchRun run, LakeProcess lake, String name, List<XquadFile.Paragraph> paragraphs)
            throws IOException, InterruptedException {
        Path archive = run.folder().resolve(name + ".zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (int i = 0; i < paragraphs.size(); i++) {
                JsonObject note = JsonObject.of(
                        "title",
                        "",
                        "textContent",
                        paragraphs.get(i).text(),
                        "isTrashed",
                        false,
                        "isArchived",
                        false,
                        "createdTimestampUsec",
                        KnownTexts.time(i).toEpochMilli() * 1_000);
                zip.putNextEntry(new ZipEntry("Takeout/Keep/" + i + ".json"));
                zip.write(note.toBuffer().getBytes());
            }
        }
        var account = new KnownTexts(lake, name);
        account.fill(run, List.of(archive), paragraphs.size());
        return account;
    }
}
