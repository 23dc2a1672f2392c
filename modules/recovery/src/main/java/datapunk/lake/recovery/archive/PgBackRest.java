package datapunk.lake.recovery.archive;

import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.servers.ServerSearch;
import datapunk.lake.servers.Shell;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs pgBackRest with one configuration file. Failures are a {@link BackupException}. */
public final class PgBackRest {
    /** The status of a stanza whose information files cannot be read. */
    private static final int UNREADABLE = 99;

    /** The exit status for a backup that does not fit the database. */
    private static final int MISMATCH = 58;

    /** Room for a few WAL segments. */
    private static final long NEARLY_FULL = 64L << 20;

    private final Path config;
    private final Programs programs;
    private final Map<String, String> options = new LinkedHashMap<>();

    /** Reads a configuration that {@link ArchiveConfig} generated. */
    public PgBackRest(Path config, Programs programs) throws IOException {
        this.config = config;
        this.programs = programs;
        for (String line : Files.readAllLines(config)) {
            String[] parts = line.split("=", 2);
            if (parts.length == 2) {
                options.put(parts[0], parts[1]);
            }
        }
    }

    /** The same, with its configuration as it is now. */
    public PgBackRest reload() throws IOException {
        return new PgBackRest(config, programs);
    }

    /** The same for another vault than the configured one. */
    public PgBackRest open(Vault vault) throws IOException {
        var other = new PgBackRest(config, programs.with(vault.environment()));
        other.options.put("repo1-path", vault.folder().toString());
        other.options.remove("repo1-cipher-pass");
        vault.key().ifPresent(key -> other.options.put("repo1-cipher-pass", key.text()));
        return other;
    }

    /** The vault of a managed server, unless its WAL is discarded. A cluster has none. */
    public Optional<Vault> vault() {
        if (options.containsKey(ArchiveConfig.QUEUE_LIMIT)) {
            return Optional.empty();
        }
        String passphrase = options.get("repo1-cipher-pass");
        if (passphrase == null) {
            return folder().map(Vault::plain);
        }
        return RecoveryKey.parse(passphrase)
                .flatMap(key -> folder().map(Path::getParent).map(archive -> Vault.encrypted(archive, key)))
                .filter(vault -> folder().equals(Optional.of(vault.folder())));
    }

    /** The folder that the user must provide; empty for a bucket. */
    public Optional<Path> home() {
        return vault().map(Vault::archive).or(this::folder);
    }

    /** For a cluster host, whose configuration folder belongs to the account of its services. */
    public static PgBackRest inCluster(Path config) throws IOException {
        return new PgBackRest(
                config,
                Programs.asOwnerOf(
                        Objects.requireNonNull(config.toAbsolutePath().getParent())));
    }

    /** Fails with the command that installs pgBackRest if it is absent. */
    public static void requireInstalled() {
        ServerSearch.Finding found = ServerSearch.ofThisMachine().pgBackRest();
        if (!found.fit()) {
            throw new BackupException(found.sentence() + " Install it with: " + found.mend());
        }
    }

    /** Why the archive in a folder cannot be written. An absent folder is never created: its disk may be unmounted. */
    public static Optional<String> problem(Path folder) {
        if (!Files.isDirectory(folder)) {
            return Optional.of("The archive folder " + folder + " does not exist. Connect its disk, or create it.");
        }
        if (!Files.isWritable(folder)) {
            return Optional.of("The archive folder " + folder + " is not writable. Check its owner and its disk.");
        }
        return folder.toFile().getUsableSpace() < NEARLY_FULL
                ? Optional.of("The disk of the archive " + folder + " is full. Free up space on it.")
                : Optional.empty();
    }

    /** The configuration file. */
    public Path config() {
        return config;
    }

    /** The archive's folder; empty if it is in a bucket. */
    public Optional<Path> folder() {
        return options.containsKey("repo1-type") ? Optional.empty() : Optional.of(Path.of(option("repo1-path")));
    }

    /** The archive's folder or URL. */
    public String location() {
        return folder().map(Path::toString).orElseGet(() -> "s3://" + option("repo1-s3-bucket") + option("repo1-path"));
    }

    /** The data folder of the archived server. */
    public Path data() {
        return Path.of(option("pg1-path"));
    }

    /** How many days back recovery must be possible. */
    public int days() {
        return Integer.parseInt(option("repo1-retention-full"));
    }

    private String option(String name) {
        String value = options.get(name);
        if (value == null) {
            throw new BackupException(config + " has no " + name + ". Generate the configuration again.");
        }
        return value;
    }

    /**
     * What is in the archive.
     *
     * @param histories oldest first within each stanza
     * @param unreadable the error of each stanza that is left out
     */
    public record Catalogue(List<History> histories, Map<String, String> unreadable) {
        public Catalogue {
            histories = List.copyOf(histories);
            unreadable = Map.copyOf(unreadable);
        }
    }

    /** Lists the archive. */
    public Catalogue catalogue() {
        var histories = new ArrayList<History>();
        var unreadable = new LinkedHashMap<String, String>();
        for (JsonObject stanza : History.objects(new JsonArray(json("info")))) {
            if (stanza.getJsonObject("status").getInteger("code") == UNREADABLE) {
                JsonObject status = stanza.getJsonArray("repo").getJsonObject(0).getJsonObject("status");
                unreadable.put(stanza.getString("name"), sentence(status.getString("message")));
            } else {
                histories.addAll(History.of(stanza));
            }
        }
        if (unreadable.containsKey("[invalid]")) { // stands for the whole repository
            throw new BackupException("Cannot read the archive " + location() + ": " + unreadable.get("[invalid]"));
        }
        return new Catalogue(histories, unreadable);
    }

    /** When the newest WAL segment of a history was archived, which is after its last commit. */
    public Optional<Instant> lastArchived(History history) {
        return history.lastSegment().flatMap(path -> {
            int slash = path.lastIndexOf('/');
            var files = new JsonObject(
                    json("--filter=^" + path.substring(slash + 1) + "-", "repo-ls", path.substring(0, slash)));
            return files.fieldNames().stream()
                    .map(files::getJsonObject)
                    .filter(file -> file.containsKey("time"))
                    .map(file -> Instant.ofEpochSecond(file.getLong("time")))
                    .findFirst();
        });
    }

    private String json(String... arguments) {
        var words = new ArrayList<>(List.of("--output=json"));
        words.addAll(List.of(arguments));
        return run(words)
                .lines()
                .filter(line -> line.startsWith("[") || line.startsWith("{"))
                .findFirst()
                .orElseThrow(
                        () -> new BackupException("pgBackRest printed no list of the archive " + location() + "."));
    }

    /** Runs a command and returns its output. */
    public String run(List<String> arguments) {
        var words = new ArrayList<>(List.of("pgbackrest", "--config=" + config, "--no-log-timestamp"));
        words.addAll(arguments);
        Shell.Result result = programs.run(words);
        if (!result.ok()) {
            int error = result.output().indexOf("ERROR: ");
            String message = "pgBackRest failed: "
                    + sentence(result.output().substring(error < 0 ? 0 : error + "ERROR: ".length()));
            throw result.status() == MISMATCH ? new MismatchException(message) : new BackupException(message);
        }
        return result.output();
    }

    /** From version 2.55 on, {@code restore} fails with this for a backup on an abandoned timeline. */
    public static final class MismatchException extends BackupException {
        private static final long serialVersionUID = 1L;

        private MismatchException(String sentence) {
            super(sentence);
        }
    }

    /**
     * An error of pgBackRest on one line. Its hints are about commands that users of the lake do not run, except those
     * for an invalid value (error 32), which say what is wrong with it.
     */
    private static String sentence(String error) {
        String text = (error.startsWith("[032]") ? error.replaceAll("\\s+HINT:", " Hint:") : error)
                .lines()
                .map(String::strip)
                .filter(line -> !line.startsWith("HINT:") && !line.startsWith("[RETRY"))
                .distinct()
                .limit(3)
                .collect(Collectors.joining(" "));
        return text.endsWith(".") ? text : text + ".";
    }
}
