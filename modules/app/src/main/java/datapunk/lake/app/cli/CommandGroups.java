package datapunk.lake.app.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;

/** The groups in which the help lists the commands. Every command belongs to exactly one. */
final class CommandGroups {
    /** A heading, and the names of its commands in the order in which they are listed. */
    record Group(String heading, List<String> commands) {
        private Group(String heading, String commands) {
            this(heading, List.of(commands.split(" ")));
        }
    }

    static final List<Group> ALL = List.of(
            new Group("Everyday commands", "up stop status link import sources search day backup demo"),
            new Group("Add data", "connections devices immich watch imports pause resume reread undo"),
            new Group("Explore and share", "year people documents listening ask geofences family share export"),
            new Group("Correct and delete", "edit items select delete remove"),
            new Group("Accounts and setup", "password second-factor accounts keys audit service settings models llm"),
            new Group("Maintenance", "doctor restore alerts logs media index cache profile db cluster shard"));

    private CommandGroups() {}

    /** Renders the root command's list of commands. */
    static String render(Help root) {
        var text = new StringBuilder();
        for (Group group : ALL) {
            Map<String, Help> commands = new LinkedHashMap<>();
            group.commands()
                    .forEach(name -> commands.put(name, root.subcommands().get(name)));
            text.append(root.createHeading("%n%s:%n", group.heading())).append(root.commandList(commands));
        }
        return text.toString();
    }
}
