package datapunk.lake.testkit.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Sums up a run of `./lake test`: how long everything took, what failed and why, and last the counts. It uses nothing but
 * the JDK, so that the launcher can run it from its source even when nothing compiles.
 */
public final class TestSummary {
    private static final int SLOWEST = 10;

    private TestSummary() {}

    /**
     * Reads `target/test.log` and the reports of all modules, and writes `target/test-summary.txt`. Ends with 1 if
     * anything failed.
     *
     * @param args the folder of the project, then a line for each thing that failed before the tests
     */
    public static void main(String[] args) throws IOException {
        Path project = Path.of(args[0]);
        BuildLog log = BuildLog.read(project.resolve("target/test.log"));
        RetryOutcome outcome = RetryOutcome.merge(
                TestClass.readAll(project, "surefire-reports"), TestClass.readAll(project, "retry-reports"));
        List<String> failures = failures(List.of(args).subList(1, args.length), log, outcome.classes());
        Path retryLog = project.resolve("target/retry.log");
        if (Files.exists(retryLog)) {
            Stream.concat(BuildLog.read(retryLog).failures().stream(), outcome.failures().stream())
                    .filter(failure -> !failures.contains(failure))
                    .forEach(failure -> failures.add("second run (target/retry.log): " + failure));
        }
        Files.writeString(
                project.resolve("target/test-summary.txt"),
                text(log, outcome.classes(), outcome.intermittent(), failures));
        System.exit(failures.isEmpty() ? 0 : 1);
    }

    /** All that failed, which includes a run without any test. @param before what failed before the tests */
    static List<String> failures(List<String> before, BuildLog log, List<TestClass> classes) {
        var failures = new ArrayList<>(before);
        failures.addAll(log.failures());
        classes.forEach(c -> failures.addAll(c.failures()));
        if (failures.isEmpty() && classes.isEmpty()) {
            failures.add("no tests ran");
        }
        return failures;
    }

    /** The summary. */
    static String text(BuildLog log, List<TestClass> classes, List<TestClass> intermittent, List<String> failures) {
        var text = new StringBuilder();
        List<String> times = new ArrayList<>();
        log.times().forEach((module, time) -> times.add("%-10s %s".formatted(module, time)));
        section(text, "Time per module", times);
        List<String> slowest = classes.stream()
                .sorted(Comparator.comparingDouble(TestClass::seconds).reversed())
                .limit(SLOWEST)
                .map(c -> String.format(Locale.ROOT, "%6.1f s  %s", c.seconds(), c.name()))
                .toList();
        section(text, "Slowest test classes", slowest);
        section(text, "Skipped because they depend on a failed module", log.untried());
        List<String> traces = new ArrayList<>();
        intermittent.forEach(c -> c.traces()
                .forEach((test, trace) -> traces.add(
                        c.name() + ": " + test + "\n" + trace.indent(4).stripTrailing())));
        section(text, "Intermittent (failed, then passed in a new JVM; find the cause)", traces);
        section(text, "Failed (details in target/test.log and modules/*/target/surefire-reports)", failures);
        int passed = classes.stream().mapToInt(TestClass::passed).sum();
        int skipped = classes.stream().mapToInt(c -> c.skipped().size()).sum();
        text.append("\n%d passed, %d failed, %d skipped".formatted(passed, failures.size(), skipped));
        text.append(intermittent.isEmpty() ? "\n" : ", " + intermittent.size() + " intermittent\n");
        return text.toString();
    }

    private static void section(StringBuilder text, String title, List<String> lines) {
        if (!lines.isEmpty()) {
            text.append('\n').append(title).append('\n');
            lines.forEach(line -> text.append("  ").append(line).append('\n'));
        }
    }
}
