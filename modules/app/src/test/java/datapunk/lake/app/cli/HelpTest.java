package datapunk.lake.app.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** `./lake --help` prints a file, so that it needs no Java and no build; the file says what the program says. */
class HelpTest {
    private static final Path FILE = Path.of("help.txt");

    @Test
    void everyCommandIsInExactlyOneGroup() {
        assertEquals(
                new CommandLine(new LakeCommand())
                        .getSubcommands().keySet().stream().sorted().toList(),
                CommandGroups.ALL.stream()
                        .flatMap(group -> group.commands().stream())
                        .sorted()
                        .toList(),
                "List each command once in CommandGroups.");
    }

    @Test
    void onlyTheRootCommandHasGroupsAndTheEverydayOnesComeFirst() {
        var root = new CommandLine(new LakeCommand());
        String help = root.getUsageMessage(CommandLine.Help.Ansi.OFF);
        String first = help.split("\\R\\R", -1)[1];
        assertTrue(first.startsWith("Everyday commands:"), help);
        List.of("up", "import", "search").forEach(name -> assertTrue(first.contains("\n  " + name + " "), help));
        String edit = root.getSubcommands().get("edit").getUsageMessage(CommandLine.Help.Ansi.OFF);
        assertTrue(edit.contains("Commands:") && edit.contains("\n  note "), edit);
    }

    @Test
    void theLauncherHelpsWithoutJavaAndWithoutABuild(@TempDir Path folder) throws IOException, InterruptedException {
        Path launcher = Files.copy(Path.of("../../lake"), folder.resolve("lake"));
        Path file = folder.resolve("modules/app/help.txt");
        Files.createDirectories(file.getParent());
        Files.copy(FILE, file);
        Files.copy(Path.of("checkout.sh"), file.resolveSibling("checkout.sh"));
        for (List<String> words : List.of(List.of("--help"), List.of("help"), List.<String>of())) {
            var command = new ProcessBuilder("/bin/sh", launcher.toString());
            command.command().addAll(words);
            command.environment().clear();
            command.environment().put("PATH", "/usr/bin:/bin");
            Process process = command.redirectErrorStream(true).start();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(said.startsWith(Files.readString(FILE) + "\nCommands in a source checkout:"), said);
            assertEquals(0, process.waitFor());
        }
    }
}
