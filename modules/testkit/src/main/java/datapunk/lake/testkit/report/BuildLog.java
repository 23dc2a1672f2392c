package datapunk.lake.testkit.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What Maven said about the modules.
 *
 * @param times how long each module took, in Maven's words
 * @param failures each module that was not built, or whose tests ended before they could tell a result, and why
 * @param untried modules that Maven left out because they use a failed one
 */
record BuildLog(Map<String, String> times, List<String> failures, List<String> untried) {
    private static final Pattern MODULE =
            Pattern.compile("\\[INFO] lake-(\\w+) \\.+ (?:(SKIPPED)|(?:SUCCESS|FAILURE) \\[ *(.+)])");
    private static final Pattern FAILURE =
            Pattern.compile("\\[ERROR] Failed to execute goal .*on project lake-(\\w+): *(.*)");
    private static final Pattern DETAIL =
            Pattern.compile("\\[ERROR] (?:\\S*/modules/)?(\\S+\\.java:\\[\\d+,\\d+] .+|datapunk\\.lake\\.[\\w.]+)");

    /** Reads a file with Maven's output. Tests may have printed bytes that are not UTF-8. */
    static BuildLog read(Path file) throws IOException {
        return read(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .lines()
                .toList());
    }

    /** Reads Maven's output. */
    static BuildLog read(List<String> lines) {
        var log = new BuildLog(new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>());
        for (String line : lines) {
            Matcher module = MODULE.matcher(line);
            Matcher failure = FAILURE.matcher(line);
            Matcher detail = DETAIL.matcher(line);
            if (module.matches() && module.group(2) != null) {
                log.untried.add(module.group(1));
            } else if (module.matches()) {
                log.times.put(module.group(1), module.group(3));
            } else if (failure.matches()) {
                String reason = failure.group(2).isEmpty() ? "its tests ended early" : failure.group(2);
                log.failures.add("module " + failure.group(1) + ": " + reason);
            } else if (!log.failures.isEmpty() && detail.matches()) {
                log.explain("\n    " + detail.group(1));
            }
        }
        if (log.failures.isEmpty() && lines.stream().noneMatch(line -> line.endsWith("BUILD SUCCESS"))) {
            log.failures.add(lines.stream()
                    .filter(line -> line.startsWith("[ERROR] "))
                    .findFirst()
                    .orElse("Maven ended early"));
        }
        return log;
    }

    /** Maven says some things twice. */
    private void explain(String detail) {
        if (!failures.getLast().contains(detail)) {
            failures.add(failures.removeLast() + detail);
        }
    }
}
