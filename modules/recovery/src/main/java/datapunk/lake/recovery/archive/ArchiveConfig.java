package datapunk.lake.recovery.archive;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The configuration of pgBackRest and PostgreSQL for archiving one server. Touches no files.
 *
 * @param file where pgbackrest.conf is stored; pgBackRest keeps its lock files in a folder next to it
 * @param data PostgreSQL's data folder
 * @param passphrase encrypts the archive
 * @param days how far back recovery must be possible
 */
public record ArchiveConfig(Path file, Path data, Repository repository, Optional<String> passphrase, int days) {
    /** The stanza, pgBackRest's name for the archive of one database, of every cluster. */
    public static final String CLUSTER_STANZA = "lake";

    static final String CIPHER = "aes-256-cbc";

    /** With a limit of 0, pgBackRest discards every WAL file without touching the repository. */
    static final String QUEUE_LIMIT = "archive-push-queue-max";

    /** The most that is lost together with the database's disk. Each forced switch writes a 16 MB segment. */
    private static final String ARCHIVE_TIMEOUT = "60s";

    /**
     * The text of pgbackrest.conf on a cluster host. It contains the secrets.
     *
     * @param sockets the folder of PostgreSQL's Unix socket
     * @throws IllegalArgumentException for a value that the file cannot hold
     */
    public String text(Path sockets, int port, String superuser) {
        return text(CLUSTER_STANZA, Map.of())
                + line("pg1-socket-path", sockets.toString())
                + line("pg1-port", Integer.toString(port))
                + line("pg1-user", superuser);
    }

    /** The text for the managed server: its address is given at run time, and only its owner may read the archive. */
    public String text(String stanza) {
        return text(stanza, Map.of("neutral-umask", "n"));
    }

    /** The text for a managed server whose WAL is discarded, so that archiving can begin later without a restart. */
    public String discardingText(String stanza) {
        return text(stanza, Map.of(QUEUE_LIMIT, "0"));
    }

    private String text(String stanza, Map<String, String> more) {
        var options = new LinkedHashMap<>(repository.options());
        options.putAll(more);
        passphrase.ifPresent(secret -> {
            options.put("repo1-cipher-type", CIPHER);
            options.put("repo1-cipher-pass", secret);
        });
        options.put("repo1-retention-full-type", "time");
        options.put("repo1-retention-full", Integer.toString(days));
        options.put("repo1-bundle", "y");
        options.put("compress-type", "zst");
        options.put("start-fast", "y");
        options.put("log-level-file", "off");
        options.put("lock-path", file.resolveSibling("pgbackrest-locks").toString());
        options.put("spool-path", file.resolveSibling("pgbackrest-spool").toString());
        var text = new StringBuilder("[global]\n");
        options.forEach((name, value) -> text.append(line(name, value)));
        return text + "\n[" + stanza + "]\n" + line("pg1-path", data.toString());
    }

    private static String line(String name, String value) {
        if (value.isEmpty() || !value.equals(value.strip()) || value.chars().anyMatch(Character::isISOControl)) {
            boolean secret = name.contains("key") || name.contains("pass");
            throw new IllegalArgumentException("Invalid value" + (secret ? "" : " \"" + value + "\"")
                    + " for the archive's " + name
                    + ". It must not be empty, contain control characters, or start or end with a space.");
        }
        return name + "=" + value + "\n";
    }

    /** PostgreSQL's parameters on a cluster host. */
    public Map<String, String> parameters() {
        var parameters = new LinkedHashMap<>(parameters(CLUSTER_STANZA));
        parameters.put("restore_command", command(file, CLUSTER_STANZA) + " archive-get %f \"%p\"");
        return parameters;
    }

    /** PostgreSQL's parameters for archiving into this stanza. */
    public Map<String, String> parameters(String stanza) {
        var parameters = new LinkedHashMap<String, String>();
        parameters.put("archive_mode", "on");
        parameters.put("archive_command", command(file, stanza) + " archive-push \"%p\"");
        parameters.put("archive_timeout", ARCHIVE_TIMEOUT);
        return parameters;
    }

    /** The start of an archive_command or restore_command. */
    public static String command(Path file, String stanza) {
        return "pgbackrest --config=" + quoted(file) + " --stanza=" + stanza;
    }

    /** A path as one word of such a command, which PostgreSQL expands and then passes to a shell. */
    public static String quoted(Path path) {
        return "'" + path.toString().replace("'", "'\\''").replace("%", "%%") + "'";
    }

    /** Without the passphrase. */
    @Override
    public String toString() {
        return "ArchiveConfig[" + file + ", " + repository + "]";
    }
}
