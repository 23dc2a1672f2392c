package datapunk.lake.app.cli.options;

import datapunk.lake.model.program.CommandName;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** The option of the commands that act on one account's data. Their subcommands inherit it. */
public final class AccountOption {
    private static final String NAME = "--account";
    private static final ScopedValue<String> SELECTED = ScopedValue.newInstance();

    @Option(
            names = NAME,
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "Act for the account with this name or ID. Default: the administrator.")
    @Nullable
    String account;

    /** The account that the running command acts for, unless that is the administrator by default. */
    public static Optional<String> selected() {
        return SELECTED.isBound() ? Optional.of(SELECTED.get()) : Optional.empty();
    }

    /** Whether a command has this option. */
    public static boolean isOptionOf(CommandLine command) {
        return command.getCommandSpec().findOption(NAME) != null;
    }

    /**
     * Runs a command for the account that its arguments name. The commands that it suggests name the account too, so
     * that copying one does not change the administrator's data.
     *
     * @param acceptsAccount whether the command with a name has this option
     */
    public static int run(ParseResult arguments, Predicate<String> acceptsAccount, IntSupplier command) {
        Optional<String> named = find(arguments);
        if (named.isEmpty()) {
            return command.getAsInt();
        }
        UnaryOperator<String> completion = hint -> acceptsAccount.test(hint.split(" ", 2)[0])
                ? hint + " " + NAME + " " + CommandName.quoted(named.get())
                : hint;
        return ScopedValue.where(SELECTED, named.get())
                .where(CommandName.COMPLETION, completion)
                .call(command::getAsInt);
    }

    private static Optional<String> find(ParseResult arguments) {
        var names = arguments.asCommandLineList().stream()
                .map(command -> command.getParseResult().matchedOption(NAME))
                .filter(option -> option != null)
                .flatMap(option -> option.originalStringValues().stream())
                .distinct()
                .toList();
        if (names.size() > 1 || names.stream().anyMatch(String::isBlank)) {
            throw new CommandLine.ParameterException(
                    arguments.commandSpec().commandLine(), NAME + " needs the name or ID of one account.");
        }
        return names.stream().findFirst();
    }
}
