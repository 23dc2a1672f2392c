package datapunk.lake.app.docs;

import datapunk.lake.app.SourceFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Computes the check boxes, percentages and phase diagram of the roadmap. */
final class Roadmap {
    private static final Pattern PHASE = Pattern.compile("(?ms)^## (\\d+)\\. ([^\\n]+)$(.*?)(?=^## |\\z)");
    private static final Pattern CRITERION = Pattern.compile("(?m)^- \\[[ x]] (.*(?:\\n  .*)*)");
    private static final Pattern EVIDENCE = Pattern.compile("`([A-Z]\\w*(?:Test|IT|Properties|Golden)|bench [a-z]+)`");
    private static final Pattern DEPENDENCIES = Pattern.compile("\\*\\*Depends on:\\*\\*(.*)");
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private Roadmap() {}

    /** The names of all test classes, and {@code bench NAME} for all benchmarks. */
    static Set<String> evidence() throws IOException {
        Set<String> names = new HashSet<>();
        SourceFiles.files("test")
                .forEach(file -> names.add(file.getFileName().toString().replace(".java", "")));
        Pattern command = Pattern.compile("@Command\\(\\s*name = \"(\\w+)\"");
        for (Path file : SourceFiles.files("main")) {
            if (file.startsWith(SourceFiles.MODULES.resolve("bench"))) {
                command.matcher(Files.readString(file))
                        .results()
                        .forEach(match -> names.add("bench " + match.group(1)));
            }
        }
        return names;
    }

    /** A criterion is complete if it names at least one test or benchmark, and all that it names exist. */
    static String update(String page, Set<String> evidence) {
        String checked = CRITERION.matcher(page).replaceAll(criterion -> {
            List<String> named = EVIDENCE.matcher(criterion.group(1))
                    .results()
                    .map(match -> match.group(1))
                    .toList();
            boolean complete = !named.isEmpty() && evidence.containsAll(named);
            return Matcher.quoteReplacement((complete ? "- [x] " : "- [ ] ") + criterion.group(1));
        });
        var table = new StringBuilder("| Phase | Criteria | Complete |\n|---|---|---|\n");
        var diagram = new StringBuilder("```mermaid\nflowchart TD\n  accTitle: Order of the phases\n");
        for (MatchResult phase : PHASE.matcher(checked).results().toList()) {
            List<MatchResult> criteria =
                    CRITERION.matcher(phase.group(3)).results().toList();
            long complete =
                    criteria.stream().filter(c -> c.group().startsWith("- [x]")).count();
            long percent = 100 * complete / Math.max(1, criteria.size());
            String name = phase.group(1) + ". " + phase.group(2);
            table.append("| [%s](#%s) | %d of %d | %d%% |\n"
                    .formatted(name, Links.anchor(name), complete, criteria.size(), percent));
            diagram.append("  p%s[\"Phase %s<br>%s<br>%d%%\"]%s\n"
                    .formatted(
                            phase.group(1),
                            phase.group(1),
                            phase.group(2),
                            percent,
                            percent < 100 ? ":::planned" : ""));
            DEPENDENCIES
                    .matcher(phase.group(3))
                    .results()
                    .flatMap(line -> NUMBER.matcher(line.group(1)).results())
                    .forEach(before -> diagram.append("  p" + before.group() + " --> p" + phase.group(1) + "\n"));
        }
        return checked.replaceFirst(
                "(?s)(?<=<!-- progress -->\n).*(?=<!-- /progress -->)",
                Matcher.quoteReplacement(table + "\n" + diagram + "```\n"));
    }
}
