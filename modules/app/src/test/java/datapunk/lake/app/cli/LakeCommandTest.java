package datapunk.lake.app.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class LakeCommandTest {
    private final CommandLine whole = new CommandLine(new LakeCommand());

    @Test
    void aCommandThatIsBuiltAloneIsTheSameAsInTheWholeTree() {
        whole.getSubcommands().forEach((name, command) -> {
            var built = LakeCommand.createFor(name, "--json").getSubcommands();
            assertEquals(Set.of(name), built.keySet());
            assertEquals(describe(command), describe(built.get(name)));
        });
    }

    @Test
    void onlyTheVersionNeedsNoCommandAndOtherWordsNeedAll() {
        assertEquals(
                Set.of(), LakeCommand.createFor("--version").getSubcommands().keySet());
        for (String line : new String[] {"help search", "--help", "serch hotel", "-V --help", "@arguments.txt"}) {
            assertEquals(
                    whole.getSubcommands().keySet(),
                    LakeCommand.createFor(line.split(" ", -1)).getSubcommands().keySet(),
                    line);
        }
    }

    private static String describe(CommandLine command) {
        return command.getUsageMessage(CommandLine.Help.Ansi.OFF)
                + command.getCommandSpec().parser()
                + command.getSubcommands().values().stream()
                        .map(LakeCommandTest::describe)
                        .collect(Collectors.joining());
    }
}
