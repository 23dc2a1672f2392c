package datapunk.lake.bench;

import datapunk.lake.bench.ask.Attempt;
import datapunk.lake.bench.ask.Examiner;
import datapunk.lake.bench.ask.GradedReply;
import datapunk.lake.bench.ask.KnownQuestion;
import datapunk.lake.bench.ask.Verdict;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.search.SearchClient;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.servers.PrivatePostgres;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Grades the user's language model on questions about the sample, with the parser as the baseline. */
@Command(
        name = "ask",
        description = {
            "Ask a language model 40 questions about the sample, and count right, wrong and declined replies.",
            "It needs an OpenAI-compatible server that you run or pay for, and sends it only the sample."
        },
        footer = {"", "Example: ./lake bench ask --url http://localhost:11434/v1 --model qwen3:8b"},
        mixinStandardHelpOptions = true)
final class AskBench extends ServerBench {
    /** These faults of the model test show a weak model, which is still worth measuring. */
    private static final Set<String> WEAKNESSES = Set.of("llm-tool-not-called", "llm-result-not-used");

    private static final String ROW = "%-24s %6s %6s %9s %7s";

    @Option(names = "--url", paramLabel = "URL", required = true, description = "The address before /chat/completions.")
    private String url = "";

    @Option(names = "--model", paramLabel = "NAME", required = true, description = "The model's name on that server.")
    private String model = "";

    @Option(names = "--key-variable", paramLabel = "NAME", description = "The environment variable with the API key.")
    private @Nullable String keyVariable;

    @Option(
            names = "--context",
            paramLabel = "TOKENS",
            defaultValue = "8192",
            description = "The size of the model's context (${DEFAULT-VALUE}).")
    private int contextTokens;

    @Option(
            names = "--questions",
            split = ",",
            paramLabel = "N",
            description = "Ask only the questions with these numbers. Those from 33 have no answer.")
    private List<Integer> numbers = List.of();

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--context", contextTokens, 8192, 1_000_000);
        List<KnownQuestion> questions = KnownQuestion.readAll();
        numbers.forEach(number -> check("--questions", number, 1, questions.size()));
        JsonObject modelSettings = createModelSettings();
        List<Attempt> attempts = new ArrayList<>();
        try (var lake = start(folder, postgres)) {
            var examiner = new Examiner(lake);
            testModel(examiner, modelSettings);
            importSample(lake);
            examiner.allowModel(
                    modelSettings,
                    Stream.of(KindGroup.values()).map(KindGroup::code).toList());
            say("The questions and their answers are model-labelled, and rules grade the replies.");
            for (KnownQuestion question : questions) {
                if (numbers.isEmpty() || numbers.contains(question.number())) {
                    attempts.add(examiner.ask(question));
                    attempts.getLast().describe().forEach(ServerBench::say);
                }
            }
        }
        report(attempts);
    }

    private JsonObject createModelSettings() {
        var modelSettings = JsonObject.of("url", url, "model", model, "contextTokens", contextTokens);
        if (keyVariable != null) {
            String key = System.getenv(keyVariable);
            if (key == null) {
                throw refuse("The variable that --key-variable names is not set. Give its name, and not the key.");
            }
            modelSettings.put("key", key.strip());
        }
        return modelSettings;
    }

    private void testModel(Examiner examiner, JsonObject modelSettings) throws IOException, InterruptedException {
        say("Testing " + model + " at " + url + ".");
        JsonObject outcome = examiner.testModel(modelSettings);
        boolean hasPassed = outcome.getBoolean("passed", false);
        if (!hasPassed) {
            String advice = outcome.getString("advice", outcome.getString("detail"));
            if (!WEAKNESSES.contains(outcome.getString("code"))) {
                throw refuse("Cannot use the model. " + advice);
            }
            say("The model has failed the lake's test, but is asked anyway. " + advice);
        }
        result.put("model", model).put("test_passed", hasPassed);
    }

    private void importSample(LakeProcess lake) throws IOException, InterruptedException {
        say("Importing and indexing the sample, which takes a few minutes.");
        JsonObject ledger = lake.importSample();
        if (!ledger.getString("status").equals("done")) {
            throw new IOException("The sample was not imported: " + ledger.encode());
        }
        lake.awaitDerived(lake.key());
        new SearchClient(lake).awaitEverything();
    }

    private void report(List<Attempt> attempts) {
        say(String.format(Locale.ROOT, "%n" + ROW, "", "right", "wrong", "declined", "errors"));
        reportTotals("model", attempts, Attempt::model);
        reportTotals("parser", attempts, Attempt::parser);
        say("Declining is the right reply to an unanswerable question.");
        List<Attempt> replied = attempts.stream()
                .filter(attempt -> attempt.model().verdict() != Verdict.ERROR)
                .toList();
        if (!replied.isEmpty()) {
            put("median_calls", median(replied, Attempt::calls));
            put("median_seconds", median(replied, Attempt::seconds));
            put("median_tokens", median(replied, Attempt::tokens));
        }
        result.put(
                "questions",
                new JsonArray(attempts.stream().map(Attempt::toJson).toList()));
    }

    private void reportTotals(String subject, List<Attempt> attempts, Function<Attempt, GradedReply> reply) {
        for (boolean isAnswerable : List.of(true, false)) {
            List<Verdict> verdicts = attempts.stream()
                    .filter(attempt -> attempt.question().expected().isPresent() == isAnswerable)
                    .map(attempt -> reply.apply(attempt).verdict())
                    .toList();
            String group = isAnswerable ? "answerable" : "unanswerable";
            var counts = new JsonObject();
            for (Verdict verdict : Verdict.values()) {
                counts.put(verdict.code(), Collections.frequency(verdicts, verdict));
            }
            result.put(subject + "_" + group, counts);
            say(String.format(
                    Locale.ROOT,
                    ROW,
                    subject + ", " + verdicts.size() + " " + group,
                    isAnswerable ? counts.getValue("right") : "-",
                    counts.getValue("wrong"),
                    counts.getValue("declined"),
                    counts.getValue("error")));
        }
    }

    private ParameterException refuse(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }
}
