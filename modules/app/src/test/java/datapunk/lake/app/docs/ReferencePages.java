package datapunk.lake.app.docs;

import datapunk.lake.app.MarkdownText;
import datapunk.lake.app.cli.LakeCommand;
import datapunk.lake.app.config.DefaultSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;

/** The references of commands and settings. */
final class ReferencePages {
    private ReferencePages() {}

    static String help(CommandLine command) {
        return command.getUsageMessage(CommandLine.Help.Ansi.OFF);
    }

    static String commands() {
        var root = new CommandLine(new LakeCommand());
        var page = new StringBuilder(GeneratedPages.NOTICE + """
                # Command reference

                Run commands as `./lake COMMAND` or `java -jar lake.jar COMMAND`. With `--json`, an error is
                printed on standard output as `{"error": "…", "exitCode": 1}`. The commands that exist only in a
                source checkout are described in [contributing](development/contributing.md).

                ```text
                """ + help(root) + "```\n");
        subcommands(root, "##", page);
        return page.toString();
    }

    private static void subcommands(CommandLine parent, String level, StringBuilder page) {
        for (CommandLine command :
                parent.getSubcommands().values().stream().distinct().toList()) {
            String name = command.getCommandSpec().qualifiedName().substring("lake ".length());
            String usage = help(command).replaceAll("(?m)^ +-[hV], --(help|version) .*\\n( {12,}.*\\n)*", "");
            page.append("\n%s %s\n\n```text\n%s```\n".formatted(level, name, usage));
            subcommands(command, level + "#", page);
        }
    }

    static String settings() {
        var page = new StringBuilder(GeneratedPages.NOTICE + """
                # Settings reference

                Each setting is listed with its environment variable. [Settings](settings.md) explains where to
                put them, and `./lake settings` prints them as a file.
                """);
        Map<String, String> defaults = DefaultSettings.values();
        List<String> comment = new ArrayList<>();
        for (String line : DefaultSettings.text().lines().toList()) {
            if (line.startsWith("#lake.")) {
                String[] entry = line.substring(1).split("=", 2);
                String value = defaults.get(entry[0]);
                page.append(description(comment))
                        .append(MarkdownText.item("`%s` (`%s`), %s"
                                .formatted(
                                        entry[0],
                                        entry[0].toUpperCase(Locale.ROOT).replace('.', '_'),
                                        !value.isEmpty()
                                                ? "default `" + value + "`"
                                                : entry[1].isEmpty()
                                                        ? "not set by default"
                                                        : "for example `" + entry[1] + "`")));
                comment.clear();
            } else if (line.isEmpty()) {
                comment.clear();
            } else {
                comment.add(line.substring(2));
            }
        }
        return page.toString();
    }

    /** Indented lines of a comment are a table. */
    private static String description(List<String> comment) {
        if (comment.isEmpty()) {
            return "";
        }
        var text = new StringBuilder("\n");
        text.append(MarkdownText.paragraph(String.join(
                        " ",
                        comment.stream().filter(line -> !line.startsWith(" ")).toList())
                .replaceAll("\\w+://[^\\s,)]*[^\\s,.)]|~", "`$0`")));
        text.append("\n");
        comment.stream()
                .filter(line -> line.startsWith(" "))
                .forEach(line -> text.append(MarkdownText.item(line.strip().replaceFirst("(\\S+) +", "*$1*: "))));
        return text.toString();
    }
}
