package datapunk.lake.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Searches for the servers installed on this machine; asks programs for nothing but their version. */
public final class ServerSearch {
    /** Environment variable with the folders, separated by colons, of the PostgreSQL programs to prefer. */
    public static final String PG_BIN = "LAKE_PG_BIN";

    private static final Pattern VERSION = Pattern.compile("(?:PostgreSQL\\)|v=) ?([0-9]+(?:\\.[0-9]+)*)");
    /** Folders with one subfolder for each installation: Debian, Homebrew, the EDB installer and Postgres.app. */
    private static final List<String> VERSIONED_FOLDERS = List.of(
            "usr/lib/postgresql",
            "usr/local/opt",
            "opt/homebrew/opt",
            "Library/PostgreSQL",
            "Applications/Postgres.app/Contents/Versions");

    private static final List<String> PLAIN_FOLDERS = List.of("usr/bin", "usr/local/bin", "usr/local/pgsql/bin");

    private final Path root;
    private final Map<String, String> environment;
    private final Function<Path, String> version;

    /**
     * A search under a root folder.
     *
     * @param version what a program prints when asked for its version
     */
    ServerSearch(Path root, Map<String, String> environment, Function<Path, String> version) {
        this.root = root;
        this.environment = Map.copyOf(environment);
        this.version = version;
    }

    /** A search of this machine. */
    public static ServerSearch ofThisMachine() {
        return new ServerSearch(
                Path.of("/"),
                System.getenv(),
                program -> Shell.run(
                                program.toString(),
                                program.getFileName().toString().endsWith("-server") ? "-v" : "-V")
                        .output());
    }

    /** A PostgreSQL installation: the folder of its programs, its version, and whether it has PostGIS. */
    public record Postgres(Path bin, String version, boolean postgis) {
        /** Major version, the number before the first dot. */
        public int major() {
            return ServerSearch.major(version);
        }
    }

    /** The folder of the client programs of a PostgreSQL, and their major version. */
    public record Client(Path bin, int major) {}

    /** A Redis (or Valkey) server program and its version. */
    public record Redis(Path program, String version) {}

    /**
     * The result of `lake doctor` for one server: whether it is usable, a sentence, and the command that fixes it (or
     * empty).
     */
    public record Finding(String what, boolean fit, String sentence, String mend) {}

    /** Every PostgreSQL found, newest first; only those in {@link #PG_BIN} when that is set. */
    public List<Postgres> postgres() {
        return findServers(preferredBins());
    }

    /** Every PostgreSQL, whether {@link #PG_BIN} names it or not, newest first. */
    public List<Postgres> findAll() {
        return findServers(Stream.concat(preferredBins().stream(), bins().stream())
                .distinct()
                .toList());
    }

    private List<Path> preferredBins() {
        String named = environment.getOrDefault(PG_BIN, "");
        if (named.isEmpty()) {
            return bins();
        }
        return Files.isDirectory(Path.of(named))
                ? List.of(Path.of(named))
                : Stream.of(named.split(":"))
                        .filter(bin -> !bin.isEmpty())
                        .map(Path::of)
                        .toList();
    }

    private List<Postgres> findServers(List<Path> bins) {
        return bins.stream()
                .filter(bin -> Files.isExecutable(bin.resolve("postgres")) && Files.isExecutable(bin.resolve("initdb")))
                .flatMap(bin -> versionOf(bin.resolve("postgres")).stream()
                        .map(found -> new Postgres(bin, found, hasPostgis(bin, found))))
                .sorted(Comparator.comparingInt(Postgres::major).reversed())
                .toList();
    }

    /** The newest PostgreSQL with PostGIS. */
    public Optional<Postgres> newest() {
        return postgres().stream().filter(Postgres::postgis).findFirst();
    }

    /**
     * A PostgreSQL with PostGIS of exactly this major version, for data that was created by it. It need not be in
     * {@link #PG_BIN}, so that the same environment starts a database before and after its upgrade.
     */
    public Optional<Postgres> ofMajor(int major) {
        return findAll().stream()
                .filter(found -> found.postgis() && found.major() == major)
                .findFirst();
    }

    /** The folder of `pg_dump` and `pg_restore` for a server of this major version: the same version, or the next newer. */
    public Optional<Client> client(int major) {
        return findClient(major, preferredBins())
                .or(() -> postgres().isEmpty() ? Optional.empty() : findClient(major, bins()));
    }

    private Optional<Client> findClient(int major, List<Path> bins) {
        Map<Integer, Path> found = new TreeMap<>();
        for (Path bin : bins) {
            if (Files.isExecutable(bin.resolve("pg_dump")) && Files.isExecutable(bin.resolve("pg_restore"))) {
                versionOf(bin.resolve("pg_dump")).ifPresent(version -> found.putIfAbsent(major(version), bin));
            }
            if (found.containsKey(major)) {
                break; // No other can fit better, and each costs a process.
            }
        }
        return found.entrySet().stream()
                .filter(entry -> entry.getKey() >= major)
                .map(entry -> new Client(entry.getValue(), entry.getKey()))
                .findFirst();
    }

    private static int major(String version) {
        return Integer.parseInt(version.split("\\.", 2)[0]);
    }

    /** The Redis server program. */
    public Optional<Redis> redis() {
        var folders = new ArrayList<>(List.of("usr/bin", "usr/local/bin", "opt/homebrew/bin", "usr/sbin"));
        Stream.of(environment.getOrDefault("PATH", "").split(":"))
                .filter(folder -> folder.startsWith("/"))
                .forEach(folders::add);
        for (String folder : folders) {
            for (String name : List.of("redis-server", "valkey-server")) {
                Path program = root.resolve(folder).resolve(name);
                if (Files.isExecutable(program)) {
                    Optional<String> found = versionOf(program);
                    if (found.isPresent()) {
                        return Optional.of(new Redis(program, found.get()));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The results for both servers. */
    public List<Finding> findings() {
        return List.of(postgresFinding(), redisFinding());
    }

    /** The result for data of this major version. If its programs are missing, it says where to get them. */
    public Finding findFor(int major, Path data) {
        return ofMajor(major)
                .map(ServerSearch::describe)
                .orElseGet(() -> new Finding(
                        "postgresql",
                        false,
                        "The data in " + data + " requires PostgreSQL " + major
                                + " with PostGIS, which was not found. The data is not damaged.\nIf it is installed in an unusual place, set "
                                + PG_BIN + " to its bin folder. If your system no longer has that version, "
                                + installer().describeOlderSource()
                                + "copy the data folder to a system that has it, and make a backup there.",
                        installer().postgres(major)));
    }

    /** The result for an installation that has no PostGIS. */
    public Finding describeMissingPostgis(Postgres found) {
        String sentence = "PostgreSQL " + found.version() + " in " + found.bin() + " has no PostGIS.";
        return new Finding("postgresql", false, sentence, installer().postgis(found.major()));
    }

    private static Finding describe(Postgres found) {
        return new Finding(
                "postgresql", true, "PostgreSQL " + found.version() + " with PostGIS in " + found.bin() + ".", "");
    }

    private Finding postgresFinding() {
        Optional<Postgres> fit = newest();
        if (fit.isPresent()) {
            return describe(fit.get());
        }
        List<Postgres> all = postgres();
        if (!all.isEmpty()) {
            return describeMissingPostgis(all.getFirst());
        }
        if (!environment.getOrDefault(PG_BIN, "").isEmpty()) {
            String sentence =
                    PG_BIN + " is " + environment.get(PG_BIN) + ", which does not contain postgres and initdb.";
            return new Finding("postgresql", false, sentence, "unset " + PG_BIN);
        }
        String sentence = "PostgreSQL was not found. If it is installed, set " + PG_BIN
                + " to its bin folder. To use an external server, set LAKE_DATABASE_URL.";
        return new Finding("postgresql", false, sentence, installer().postgres());
    }

    private Finding redisFinding() {
        return redis().map(found ->
                        new Finding("redis", true, "Redis " + found.version() + " at " + found.program() + ".", ""))
                .orElseGet(() -> new Finding(
                        "redis",
                        false,
                        "Redis was not found. It is optional: without it, the cache is kept in memory only.",
                        installer().redis()));
    }

    /** Whether pgBackRest is on the PATH, where PostgreSQL looks for it too. */
    public Finding pgBackRest() {
        Shell.Result found = Shell.run("pgbackrest", "version");
        return found.ok()
                ? new Finding("pgbackrest", true, found.output() + ".", "")
                : new Finding(
                        "pgbackrest",
                        false,
                        "pgBackRest was not found. Point-in-time recovery requires it.",
                        installer().pgBackRest());
    }

    private PackageInstaller installer() {
        return PackageInstaller.under(root);
    }

    private List<Path> bins() {
        var found = new ArrayList<Path>();
        VERSIONED_FOLDERS.forEach(folder -> found.addAll(binsIn(folder, "*")));
        found.addAll(binsIn("usr", "pgsql-*")); // the PostgreSQL project's RPM packages
        PLAIN_FOLDERS.forEach(plain -> found.add(root.resolve(plain)));
        return found;
    }

    private List<Path> binsIn(String folder, String glob) {
        var found = new ArrayList<Path>();
        try (var installations = Files.newDirectoryStream(root.resolve(folder), glob)) {
            installations.forEach(installation -> found.add(installation.resolve("bin")));
        } catch (IOException e) {
            return List.of(); // the folder does not exist or is not readable
        }
        return found;
    }

    private Optional<String> versionOf(Path program) {
        Matcher matcher = VERSION.matcher(version.apply(program));
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    private boolean hasPostgis(Path bin, String found) {
        // A system upgrade can remove PostGIS's library and leave its scripts, which are a package of their own.
        if (Files.exists(bin.resolve("../lib/plpgsql.so"))
                && Stream.of(Objects.requireNonNullElse(
                                bin.resolve("../lib").toFile().list(), new String[0]))
                        .noneMatch(name -> name.startsWith("postgis-"))) {
            return false;
        }
        String major = found.split("\\.", 2)[0];
        return Stream.of(
                        root.resolve("usr/share/postgresql/" + major),
                        root.resolve("usr/share/postgresql"),
                        root.resolve("usr/share/pgsql"),
                        bin.resolve("../share/postgresql"),
                        bin.resolve("../share/postgresql@" + major),
                        bin.resolve("../share/postgresql/" + major),
                        // Homebrew links extensions into its prefix, not into the folder of the server.
                        bin.resolve("../../../share/postgresql@" + major).normalize(),
                        bin.resolve("../share"))
                .anyMatch(share -> Files.exists(share.resolve("extension/postgis.control")));
    }
}
