package datapunk.lake.app.cli.ask;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.KindArguments;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.AskClient;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages the language model of the lake, and the consent of an account. */
@Command(
        name = "llm",
        description = "Name or test the language model for the ask command, and choose what it may read.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class LlmCommand implements Callable<Integer> {
    private static final int MIN_CONTEXT_TOKENS = 8192;
    private static final int MAX_CONTEXT_TOKENS = 1_000_000;

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Override
    public Integer call() {
        return showStatus(shared);
    }

    @Command(name = "status", description = "Show the model, and what it may read.")
    int showStatus(@Mixin GlobalOptions options) {
        JsonObject status = send(options, AskClient::readStatus);
        return print(options, status, LlmText.describeStatus(status));
    }

    @Command(
            name = "set",
            description = "Name an OpenAI-compatible server and its model. Only the administrator may.",
            footer = {
                "",
                "With another address or model, every account must consent again.",
                "Example: ${sys:lake.command:-./lake} llm set http://localhost:11434/v1 --model qwen3:8b"
            })
    int set(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "URL", description = "The address before /chat/completions.") String url,
            @Option(names = "--model", paramLabel = "NAME", required = true, description = "The model's name there.")
                    String model,
            @Option(
                            names = "--context",
                            paramLabel = "TOKENS",
                            description = "The size of the context that the server gives the model. Default: 8192.")
                    @Nullable
                    Integer contextTokens,
            @Option(
                            names = "--with-key",
                            description = "Read an API key from the terminal or from standard input. An empty one"
                                    + " removes the saved key, which is otherwise kept for the same address.")
                    boolean readsKey) {
        JsonObject settings = JsonObject.of("url", url, "model", model);
        if (contextTokens != null) {
            if (contextTokens < MIN_CONTEXT_TOKENS || contextTokens > MAX_CONTEXT_TOKENS) {
                throw new UsageException("Invalid --context \"" + contextTokens + "\". Use " + MIN_CONTEXT_TOKENS
                        + " to " + MAX_CONTEXT_TOKENS + ".");
            }
            settings.put("contextTokens", contextTokens);
        }
        JsonObject status = send(options, client -> {
            if (readsKey) {
                settings.put("key", options.readSecret("API key: ").strip());
            }
            return client.setModel(settings);
        });
        print(options, status, LlmText.describeStatus(status));
        options.terminal().say("To check that the model can call tools, run: " + CommandName.with("llm test"));
        return 0;
    }

    @Command(
            name = "test",
            description = "Check that the model can call tools. It gets none of your data. Only the administrator may.")
    int test(@Mixin GlobalOptions options) {
        JsonObject outcome = send(options, client -> {
            JsonObject model = requireModel(client);
            options.terminal().say("Testing " + LlmText.identify(model) + ". A slow model may take minutes.");
            return client.testModel(model);
        });
        if (outcome.getBoolean("passed")) {
            String time = TextFormat.seconds(outcome.getLong("millis") / 1000.0);
            return print(options, outcome, List.of("The model called a tool and used its result, in " + time + "."));
        }
        if (!options.json) {
            throw new CommandException("The test failed. " + outcome.getString("advice"));
        }
        print(options, outcome, List.of());
        return 1;
    }

    @Command(
            name = "remove",
            description = "Forget the model and its key, and end all consents. Only the administrator may.")
    int remove(@Mixin GlobalOptions options) {
        JsonObject status = send(options, AskClient::removeModel);
        return print(options, status, List.of("Removed the language model, its key and all consents."));
    }

    @Command(
            name = "allow",
            description = {
                "Let the model read these kinds of your data when you ask, and no others.",
                "It first says what will leave the lake, and where it will go."
            })
    int allow(
            @Mixin GlobalOptions options,
            @Option(
                            names = "--kinds",
                            paramLabel = "KIND",
                            split = ",",
                            required = true,
                            description = "The data that the model may read: all, or any of " + KindGroup.HELP + ".")
                    List<String> words,
            @Option(names = "--yes", description = "Do not ask for confirmation.") boolean isConfirmed) {
        List<String> kinds = KindArguments.expand(words);
        JsonObject status = send(options, client -> {
            JsonObject model = requireModel(client);
            LlmText.describeDisclosure(model, kinds).forEach(options.terminal()::say);
            if (!isConfirmed && options.canAsk() && !options.confirms("Allow this?")) {
                throw new CommandException("Nothing was changed.");
            }
            return client.allow(model, kinds);
        });
        return print(options, status, List.of("Allowed. To withdraw this, run: " + CommandName.with("llm deny")));
    }

    @Command(name = "deny", description = "Withdraw your consent, so that the model reads nothing of your data.")
    int deny(@Mixin GlobalOptions options) {
        JsonObject status = send(options, AskClient::deny);
        return print(options, status, List.of("The language model may no longer read any of your data."));
    }

    private static JsonObject requireModel(AskClient client) {
        if (client.readStatus().getValue("model") instanceof JsonObject model) {
            return model;
        }
        throw new CommandException(LlmText.describeMissingModel());
    }

    private JsonObject send(GlobalOptions options, Function<AskClient, JsonObject> request) {
        options.json |= shared.json;
        try (var lake = options.requireRunning()) {
            return request.apply(new AskClient(lake));
        }
    }

    private static int print(GlobalOptions options, JsonObject json, List<String> lines) {
        if (options.json) {
            System.out.println(TextFormat.printableJson(json));
        } else {
            lines.forEach(options.terminal()::say);
        }
        return 0;
    }
}
