package datapunk.lake.app.cli.service;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.servers.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The two files of a service: the unit, which systemd shows to every user, and the settings, which may hold passwords.
 *
 * @param name without {@code .service}
 * @param system whether it belongs to the system and not to a user
 * @param configuration {@code /etc}, or the user's {@code .config}
 */
record ServiceUnit(String name, boolean system, Path configuration) {
    private static final String DATA = "# Data folder: ";
    /** They decide which servers are found, how names of files are read, and when it is night. */
    private static final Set<String> CARRIED = Set.of("PATH", "LANG", "LC_ALL", "LC_CTYPE", "TZ");

    private static final Set<String> PATHS = Set.of("LAKE_DATA", "LAKE_CONFIG", "LAKE_PG_BIN", "LAKE_JAVA");
    private static final String UNIT = """
            # Written by ./lake service install. Add your own lines with: systemctl edit
            %s

            [Unit]
            Description=Datapunk Lake
            StartLimitIntervalSec=0
            %s
            [Service]
            Type=exec
            WorkingDirectory=%s/
            EnvironmentFile=%s
            ExecStart=/bin/sh ./lake service run
            SyslogIdentifier=%s
            Restart=on-failure
            RestartSec=15
            SuccessExitStatus=143
            # The lake stops its own PostgreSQL and Redis, after its last commit, and starts them again if they die.
            KillMode=mixed
            OOMPolicy=continue
            TimeoutStopSec=90
            NoNewPrivileges=true

            [Install]
            WantedBy=%s
            """;

    ServiceUnit {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9_-]{0,99}")) {
            throw new CommandException("--name may have letters, digits and hyphens, such as lake-anna.");
        }
    }

    Path file() {
        return configuration.resolve(system ? "systemd/system" : "systemd/user").resolve(name + ".service");
    }

    Path settingsFile() {
        return configuration.resolve("datapunk-lake").resolve(name + ".env");
    }

    /** The unit. @param home folder of {@code ./lake} */
    String text(Path home, Path data) {
        String needs = "Wants=network-online.target\nAfter=network-online.target\nRequiresMountsFor=\""
                + escaped(data).replace("\"", "\\\"") + "\"\n";
        return UNIT.formatted(
                DATA + data,
                system ? needs : "",
                escaped(home),
                escaped(settingsFile()),
                name,
                system ? "multi-user.target" : "default.target");
    }

    private static String escaped(Path path) {
        if (path.toString().chars().anyMatch(c -> c < ' ' || c == '\\')) {
            throw new CommandException("systemd cannot name a folder with a line break or a backslash; rename " + path);
        }
        return path.toString().replace("%", "%%");
    }

    /** The variables that the service takes over, as an {@code EnvironmentFile}. */
    static String settings(Map<String, String> environment) {
        var text = new StringBuilder();
        new TreeMap<>(environment).forEach((variable, given) -> {
            if (variable.matches("LAKE_\\w+") || CARRIED.contains(variable)) {
                boolean path = PATHS.contains(variable) && !given.isEmpty();
                String value = path ? Path.of(given).toAbsolutePath().toString() : given;
                text.append(variable + "=\"" + value.replaceAll("[\\\\\"`$]", "\\\\$0") + "\"\n");
            }
        });
        return text.toString();
    }

    /** Whether it is installed. @throws CommandException if its name belongs to another lake or program */
    boolean isInstalledFor(Path data) throws IOException {
        if (!Files.exists(file())) {
            return false;
        }
        Optional<String> served = Files.readAllLines(file()).stream()
                .filter(line -> line.startsWith(DATA))
                .map(line -> line.substring(DATA.length()))
                .findFirst();
        if (!served.equals(Optional.of(data.toString()))) {
            throw new CommandException("The service " + name
                    + served.map(other -> " serves " + other + ". Name that folder in LAKE_DATA, or choose")
                            .orElse(" was not made by the lake. Choose")
                    + " another service with --name.");
        }
        return true;
    }

    /** @throws CommandException if the service would lose a setting, and so perhaps serve another database */
    void requireAllIn(Map<String, String> environment) throws IOException {
        List<String> lines = Files.exists(settingsFile()) ? Files.readAllLines(settingsFile()) : List.of();
        List<String> lost = lines.stream()
                .map(line -> line.split("=", 2)[0])
                .filter(variable -> variable.matches("LAKE_\\w+") && !environment.containsKey(variable))
                .toList();
        if (!lost.isEmpty()) {
            throw new CommandException("The service has variables that are not set now: " + String.join(", ", lost)
                    + ". Set them again, or delete their lines from " + settingsFile());
        }
    }

    void write(String text, Map<String, String> environment) throws IOException {
        Files.createDirectories(file().getParent());
        Files.createDirectories(settingsFile().getParent());
        SecretFile.writePrivately(settingsFile(), settings(environment));
        Files.setPosixFilePermissions(Files.writeString(file(), text), PosixFilePermissions.fromString("rw-r--r--"));
    }

    void delete() throws IOException {
        Files.deleteIfExists(file());
        Files.deleteIfExists(settingsFile());
    }
}
