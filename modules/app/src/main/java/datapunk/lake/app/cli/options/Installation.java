package datapunk.lake.app.cli.options;

import datapunk.lake.model.program.CommandName;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the program was started: by the launcher script, or standalone with {@code java -jar}.
 *
 * @param home where {@code data} and {@code config} are by default: the launcher's folder, or the working directory
 * @param standaloneJar the jar as the user named it; empty when the launcher started it
 * @param java the running Java executable
 * @param environment the variables of this process
 */
public record Installation(Path home, Optional<Path> standaloneJar, Path java, Map<String, String> environment) {

    /** The installation of this process. */
    public static Installation current() {
        String launcherFolder = System.getProperty("lake.home", "");
        String classPath = System.getProperty("java.class.path");
        boolean standalone = launcherFolder.isEmpty() && Files.isRegularFile(Path.of(classPath));
        return new Installation(
                Path.of(launcherFolder).toAbsolutePath(),
                standalone ? Optional.of(Path.of(classPath)) : Optional.empty(),
                Path.of(System.getProperty("java.home"), "bin", "java"),
                System.getenv());
    }

    /** The command that repeats a standalone start. It names Java by its path unless {@code java} is the same one. */
    public Optional<String> standaloneCommand() {
        return standaloneJar.map(
                jar -> (javaIsOnPath() ? "java" : CommandName.quoted(java)) + " -jar " + CommandName.quoted(jar));
    }

    private boolean javaIsOnPath() {
        Optional<Path> first = Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "java"))
                .filter(Files::isExecutable)
                .findFirst();
        try {
            return first.isPresent() && Files.isSameFile(first.get(), java);
        } catch (IOException _) {
            return false;
        }
    }

    /** Warnings about what a user of the standalone jar may expect in vain. */
    public List<String> notices(Path data) {
        if (standaloneJar.isEmpty()) {
            return List.of();
        }
        List<String> notices = new ArrayList<>();
        if (isSet("LAKE_HEAP") || isSet("LAKE_JVM")) {
            notices.add("LAKE_HEAP and LAKE_JVM do not apply to a direct start of the jar. Pass options such as"
                    + " -Xmx512m to java.");
        }
        Path besideJar = standaloneJar.get().toAbsolutePath().normalize().resolveSibling("data");
        if (!isSet("LAKE_DATA")
                && data.equals(home.resolve("data"))
                && !Files.isDirectory(data.resolve("logs"))
                && Files.isDirectory(besideJar.resolve("logs"))) {
            notices.add("Using " + data + ", because the data folder is relative to the working directory. To use the"
                    + " lake beside the jar, set LAKE_DATA=" + CommandName.quoted(besideJar));
        }
        return Collections.unmodifiableList(notices);
    }

    private boolean isSet(String variable) {
        return !environment.getOrDefault(variable, "").isBlank();
    }
}
