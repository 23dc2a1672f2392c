package datapunk.lake.app.docs;

import datapunk.lake.app.MarkdownText;
import datapunk.lake.app.cli.LakeCommand;
import datapunk.lake.app.config.DefaultSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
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
                source checkout are described in [contributing](../development/contributing.md).

                ```text
                """ + help(root) + "```\n");
        subcommands(root, "##", page);
        return page.toString();
    }

    private static void subcommands(CommandLine parent, String level, StringBuilder page) {
        for (CommandLine command :
                parent.getSubcommands().values().stream().distinct().toList()) {
            String name = command.getCommandSpec().qualifiedName().substring("lake ".length());
            String footer =
                    parent.getCommandSpec().root().commandLine().getHelp().footer();
            String usage = help(command)
                    .replace(footer, "")
                    .replaceAll("(?m)^ +-[hV], --(help|version) .*\\n( {12,}.*\\n)*", "");
            page.append("\n%s %s\n\n```text\n%s```\n".formatted(level, name, usage));
            subcommands(command, level + "#", page);
        }
    }

    static String settings() {
        var page = new StringBuilder(GeneratedPages.NOTICE + """
                # Settings reference

                Each setting is listed with its environment variable. [Settings](../operating/settings.md)
                explains where to put them, and `./lake settings` prints them as a file.
                """);
        Map<String, String> defaults = DefaultSettings.values();
        List<String> comment = new ArrayList<>();
        for (String line : DefaultSettings.text().lines().toList()) {
            if (line.startsWith("#lake.")) {
                String key = line.substring(1, line.indexOf('='));
                if (!comment.isEmpty()) {
                    String heading = key.matches("lake\\.cache\\.\\w+\\.\\w+") ? "Cache regions" : key;
                    page.append("\n## " + heading + "\n\n" + description(comment) + "\n");
                }
                page.append(setting(key, defaults.get(key), line.substring(line.indexOf('=') + 1)));
                comment.clear();
            } else if (line.isEmpty()) {
                comment.clear();
            } else {
                comment.add(line.substring(2));
            }
        }
        return page.toString();
    }

    private static String setting(String key, String value, String example) {
        String variable = key.toUpperCase(Locale.ROOT).replace('.', '_');
        return MarkdownText.item("`%s`, `%s`: %s%s"
                .formatted(
                        key,
                        variable,
                        value.isEmpty() ? "not set by default" : "default `" + value + "`",
                        example.equals(value) ? "" : "; for example `" + example + "`"));
    }

    /** Indented lines of a comment become a list. */
    private static String description(List<String> comment) {
        Map<Boolean, List<String>> indented =
                comment.stream().collect(Collectors.partitioningBy(line -> line.startsWith(" ")));
        String prose = MarkdownText.paragraph(
                String.join(" ", indented.get(false)).replaceAll("\\w+://[^\\s,)]*[^\\s,.)]", "`$0`"));
        String list = indented.get(true).stream()
                .map(line -> MarkdownText.item(line.strip().replaceFirst("(\\S+) +", "*$1*: ")))
                .collect(Collectors.joining());
        return list.isEmpty() ? prose : prose + "\n" + list + "\nDefaults:\n";
    }
}
