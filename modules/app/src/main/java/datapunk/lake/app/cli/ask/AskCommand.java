package datapunk.lake.app.cli.ask;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.cli.options.ZoneArgument;
import datapunk.lake.app.client.AskClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Asks the language model one question, and shows its steps as they happen. */
@Command(
        name = "ask",
        description = "Ask a question in your own words, through a language model that you choose.",
        footer = {
            "",
            "The steps go to standard error, and Ctrl-C cancels. The llm command sets up the model.",
            "Example: ${sys:lake.command:-./lake} ask which hotel did I book in Tokyo"
        })
public final class AskCommand implements Callable<Integer> {
    private static final int MAX_QUESTION_LENGTH = 1000;

    private final Terminal progress = new Terminal(System.err, false);

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Parameters(paramLabel = "QUESTION", description = "The question, in one or several arguments.")
    private List<String> words = List.of();

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "The time zone of today, such as Europe/Berlin. Default: this computer's.")
    private @Nullable String zoneName;

    private boolean isWriting;

    @Override
    public Integer call() {
        String question = joinQuestion();
        ZoneId zone = ZoneArgument.parse(zoneName);
        try (var lake = options.requireRunning()) {
            var client = new AskClient(lake);
            JsonObject status = client.readStatus();
            Optional<String> obstacle = LlmText.describeObstacle(status);
            if (obstacle.isPresent()) {
                throw new CommandException(obstacle.get());
            }
            progress.say("Asking " + LlmText.identify(status.getJsonObject("model")) + ".");
            var printer = new ReplyPrinter(options.terminal(), zone);
            JsonObject reply = client.ask(question, zone, event -> {
                showProgress(event);
                printer.printAnswer(event.getJsonObject("step", new JsonObject()));
            });
            if (options.json) {
                System.out.println(TextFormat.printableJson(reply));
            } else {
                printer.printReply(reply);
            }
        }
        return 0;
    }

    private String joinQuestion() {
        String question = String.join(" ", words).strip();
        if (question.isEmpty()) {
            throw new UsageException(
                    "Specify a question. For example: " + CommandName.with("ask which hotel did I book in Tokyo"));
        }
        if (question.length() > MAX_QUESTION_LENGTH) {
            throw new UsageException("The question is too long. Use at most "
                    + TextFormat.number(MAX_QUESTION_LENGTH, "character") + ".");
        }
        return question;
    }

    private void showProgress(JsonObject event) {
        String type = event.getString("type");
        if (type.equals("step")) {
            showStep(event.getJsonObject("step"));
        } else if (type.equals("waiting")) {
            progress.say("The model's server is busy. Trying again in " + event.getInteger("seconds") + " s.");
        } else if (type.equals("draft") && !isWriting) {
            progress.say("The model is writing.");
        }
        isWriting = type.equals("draft");
    }

    private void showStep(JsonObject step) {
        String label = "Step " + step.getInteger("number");
        String state = step.getString("state");
        if (state.equals("running")) {
            String call = step.getString("tool") + " " + step.getJsonObject("arguments");
            progress.say(TextFormat.line(label + ": " + call, 2 * progress.width()));
        } else if (state.equals("failed")) {
            progress.say(label + " failed: " + step.getString("error", "no reason was given."));
        } else if (step.getBoolean("shortened", false)) {
            progress.say(label + ": the model got only the start of the result.");
        }
    }
}
