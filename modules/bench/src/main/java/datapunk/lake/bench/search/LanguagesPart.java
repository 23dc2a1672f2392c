package datapunk.lake.bench.search;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The automatic ranking within and across languages, and the cost of the model. Another model is compared with the
 * bundled one in a second lake. The lakes take turns, so that a machine whose speed drifts affects both alike.
 */
public final class LanguagesPart {
    private final SearchRun run;
    private final List<Contender> contenders;

    /** A lake, and the ending of its fields' names. */
    private record Contender(LakeProcess lake, String suffix, Map<String, Double> values) {
        Contender(SearchClient client, String suffix) {
            this(client.lake(), suffix, new TreeMap<>());
        }

        void add(String field, double value) {
            values.merge(field, value, Double::sum);
        }

        void addCost(String texts, Cpu.Cost cost) {
            add(texts + "_embed_cpu_s", cost.java());
            add(texts + "_embed_wall_s", cost.wall());
        }

        void addScores(String prefix, KnownTexts account, MixedParagraphs.Questions questions)
                throws IOException, InterruptedException {
            add(prefix + "_own", account.ndcg(questions.own(), KnownTexts.AUTOMATIC));
            add(prefix + "_own_words", account.ndcg(questions.own(), "mode=words&parse=false"));
            add(prefix + "_other", account.ndcg(questions.other(), KnownTexts.AUTOMATIC));
        }

        double get(String field) {
            return Objects.requireNonNull(values.get(field), field);
        }
    }

    private LanguagesPart(SearchRun run, Contender... contenders) {
        this.run = run;
        this.contenders = List.of(contenders);
    }

    /** Reports the {@code paragraphs_}, {@code short_}, {@code absent_} and {@code languages_} fields. */
    public static void measure(
            SearchRun run,
            Optional<MixedParagraphs> paragraphs,
            Optional<TestCollection> collection,
            boolean hasBaseline)
            throws IOException, InterruptedException {
        try (SearchClient lake = run.startLake(true)) {
            var own = new Contender(lake, "");
            if (!hasBaseline) {
                new LanguagesPart(run, own).measureAll(paragraphs, collection);
                return;
            }
            try (SearchClient bundled = run.startBundled()) {
                new LanguagesPart(run, own, new Contender(bundled, "_baseline")).measureAll(paragraphs, collection);
            }
        }
    }

    private void measureAll(Optional<MixedParagraphs> paragraphs, Optional<TestCollection> collection)
            throws IOException, InterruptedException {
        // This comes first, so that the models are loaded and the code is warm when embedding is timed.
        measureTogether(paragraphs, collection);
        if (paragraphs.isPresent()) {
            measureParagraphs(paragraphs.get());
        }
        for (ShortTexts language : ShortTexts.values()) {
            measureShortTexts(language);
        }
        for (Contender contender : contenders) {
            contender.add(
                    "languages_final_rss_mb",
                    Cpu.residentMegabytes(contender.lake().pid()));
            contender.add(
                    "languages_peak_rss_mb", Cpu.peakMegabytes(contender.lake().pid()));
        }
        contenders.getFirst().values().keySet().forEach(this::report);
    }

    private void measureTogether(Optional<MixedParagraphs> paragraphs, Optional<TestCollection> collection)
            throws IOException, InterruptedException {
        List<Path> files =
                new ArrayList<>(collection.map(TestCollection::mailboxes).orElse(List.of()));
        int texts = collection.map(found -> found.documents().size()).orElse(0);
        if (paragraphs.isPresent()) {
            files.add(paragraphs.get().write(run.folder()));
            texts += paragraphs.get().texts().size();
        }
        for (ShortTexts language : ShortTexts.values()) {
            files.add(language.write(run.folder()));
            texts += language.texts().size();
        }
        run.progress("all texts together");
        run.report("absent_all_texts", texts);
        for (Contender contender : contenders) {
            var account = new KnownTexts(contender.lake(), "together");
            account.fill(run, files, texts);
            contender.add("absent_all", account.countAddedForAbsent());
        }
    }

    private void measureParagraphs(MixedParagraphs paragraphs) throws IOException, InterruptedException {
        run.progress("paragraphs");
        List<Path> files = List.of(paragraphs.write(run.folder()));
        for (Contender contender : contenders) {
            var account = new KnownTexts(contender.lake(), "paragraphs");
            contender.addCost(
                    "paragraphs", account.fill(run, files, paragraphs.texts().size()));
            contender.addScores("paragraphs", account, paragraphs.first());
            contender.addScores("paragraphs_last", account, paragraphs.last());
            contender.add("absent_paragraphs", account.countAddedForAbsent());
        }
    }

    private void measureShortTexts(ShortTexts language) throws IOException, InterruptedException {
        run.progress("short texts (" + language.code + ")");
        List<Path> files = List.of(language.write(run.folder()));
        int languages = ShortTexts.values().length;
        for (Contender contender : contenders) {
            var account = new KnownTexts(contender.lake(), "short" + language.code);
            contender.addCost("short", account.fill(run, files, language.texts().size()));
            for (ShortTexts asked : ShortTexts.values()) {
                double ndcg = account.ndcg(asked.queries(), KnownTexts.AUTOMATIC);
                contender.add("short_query_" + asked.code + "_text_" + language.code, ndcg);
                contender.add("short_mean", ndcg / (languages * languages));
            }
            contender.add("absent_short", account.countAddedForAbsent() / languages);
        }
    }

    private void report(String field) {
        contenders.forEach(contender -> run.report(field + contender.suffix(), contender.get(field)));
        if (contenders.size() > 1 && field.endsWith("_s")) {
            run.report(
                    field.replaceFirst("_s$", "_ratio"),
                    contenders.getFirst().get(field) / contenders.getLast().get(field));
        }
    }
}
