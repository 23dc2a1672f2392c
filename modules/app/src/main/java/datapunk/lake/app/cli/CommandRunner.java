package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.cli.search.SearchCommand;
import datapunk.lake.app.config.SystemLocale;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Runs a command line. Errors go to standard error and, with {@code --json}, also to standard output as JSON. */
public final class CommandRunner {
    private final CommandLine root;

    CommandRunner(CommandLine root) {
        this.root = root;
    }

    /** Creates a runner for this command line alone. It prints to the streams of the process. */
    public static CommandRunner createFor(String... args) {
        return new CommandRunner(LakeCommand.createFor(args));
    }

    /** Returns the exit code. */
    public int run(String... args) {
        boolean json = Stream.of(args).takeWhile(arg -> !arg.equals("--")).anyMatch("--json"::equals);
        root.setUsageHelpAutoWidth(true)
                .setExecutionStrategy(parsed -> AccountOption.run(
                        parsed, CommandRunner::acceptsAccount, () -> new CommandLine.RunLast().execute(parsed)))
                .setParameterExceptionHandler((error, _) -> fail(usageError(error), ExitCode.USAGE, json))
                .setExecutionExceptionHandler((error, _, _) -> fail(
                        ErrorMessages.of(error),
                        error instanceof UsageException || error instanceof InvalidPathException
                                ? ExitCode.USAGE
                                : ExitCode.SOFTWARE,
                        json));
        if (args.length == 0 || args[0].equals("help")) {
            return help(
                    Stream.of(args).skip(1).filter(arg -> !arg.startsWith("-")).toList(), json);
        }
        return root.execute(args);
    }

    private static boolean acceptsAccount(String name) {
        return LakeCommand.createOnly(name)
                .map(root -> root.getSubcommands().get(name))
                .filter(AccountOption::isOptionOf)
                .isPresent();
    }

    private int help(List<String> names, boolean json) {
        CommandLine command = root;
        for (String name : names) {
            CommandLine next = command.getSubcommands().get(name);
            if (next == null) {
                return fail(usageError(new UnmatchedArgumentException(command, List.of(name))), ExitCode.USAGE, json);
            }
            command = next;
        }
        command.usage(root.getOut());
        return ExitCode.OK;
    }

    private static String usageError(ParameterException error) {
        CommandLine command = error.getCommandLine();
        String help = command.getCommandSpec().qualifiedName().replaceFirst("^lake ?", "") + " --help";
        String message = error instanceof UnmatchedArgumentException unmatched
                        && !unmatched.getUnmatched().isEmpty()
                ? unknown(unmatched)
                : String.valueOf(error.getMessage());
        if (message.contains(InvalidPathException.class.getName())) { // picocli does not keep it as the cause
            message = SystemLocale.fileNameWarning().orElse(message);
        }
        return message + "\nFor usage, run: " + CommandName.with(help.strip());
    }

    private static String unknown(UnmatchedArgumentException error) {
        String word = error.getUnmatched().getFirst();
        if (error.getCommandLine().getCommandSpec().qualifiedName().startsWith("lake connections ")
                && !word.matches("--[a-z-]+")) {
            return "Unexpected argument. Name a server with --address, and enter secrets at the prompt.";
        }
        if (error.getCommandLine().getCommandSpec().qualifiedName().equals("lake llm set")
                && (word.equals("--key") || !word.matches("--[a-z-]+"))) {
            return "Unexpected argument. To enter an API key, add --with-key and type it at the prompt.";
        }
        if (!error.isUnknownOption() && error.getCommandLine().getSubcommands().isEmpty()) {
            return "Unexpected argument \"" + word + "\".";
        }
        if (error.getCommandLine().getCommand() instanceof SearchCommand && !word.startsWith("--")) {
            return "Unknown option \"" + word + "\". To exclude a word, put -- before the query, as in: "
                    + CommandName.with("search -- hotel -newsletter");
        }
        List<String> similar = error.getSuggestions();
        return (error.isUnknownOption() ? "Unknown option \"" : "Unknown command \"") + word + "\"."
                + (similar.isEmpty() ? "" : " Did you mean " + String.join(" or ", similar) + "?");
    }

    private int fail(String message, int exitCode, boolean json) {
        ("lake: " + message).lines().map(TextFormat::printable).forEach(root.getErr()::println);
        if (json) {
            var error = new JsonObject().put("error", message).put("exitCode", exitCode);
            root.getOut().println(error.encode());
        }
        return exitCode;
    }
}
