package datapunk.lake.servers;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The commands that install the servers with the package manager of a system. */
enum PackageInstaller {
    APT("apt-get install", "postgresql postgresql-postgis", "redis-server", "usr/bin/apt-get"),
    DNF("dnf install", "postgresql-server postgis", "valkey", "usr/bin/dnf"),
    PACMAN("pacman -S", "postgresql postgis", "valkey", "usr/bin/pacman"),
    BREW("brew install", "postgresql@17 postgis", "redis", "opt/homebrew/bin/brew usr/local/bin/brew");

    private final String command;
    private final String postgres;
    private final String redis;
    private final String programs;

    PackageInstaller(String command, String postgres, String redis, String programs) {
        this.command = command;
        this.postgres = postgres;
        this.redis = redis;
        this.programs = programs;
    }

    /** The package manager installed under this root; Debian's if there is no known one. */
    static PackageInstaller under(Path root) {
        return Stream.of(values())
                .filter(installer -> Stream.of(installer.programs.split(" "))
                        .anyMatch(program -> Files.exists(root.resolve(program))))
                .findFirst()
                .orElse(APT);
    }

    String postgres() {
        return command + " " + postgres;
    }

    /** Adds PostGIS to an installed PostgreSQL. */
    String postgis(int major) {
        return command + (this == APT ? " postgresql-" + major + "-postgis-3" : " postgis");
    }

    /** Installs a given major version with PostGIS, for existing data. */
    String postgres(int major) {
        return switch (this) {
            case APT -> command + " postgresql-" + major + " postgresql-" + major + "-postgis-3";
            case BREW -> command + " postgresql@" + major + " postgis";
            case DNF, PACMAN -> "export " + ServerSearch.PG_BIN + "=/path/to/postgresql-" + major + "/bin";
        };
    }

    /** The start of the advice on a version that the system no longer has. It must be built with lz4, like the system's. */
    String describeOlderSource() {
        return switch (this) {
            case APT -> "add the repository apt.postgresql.org, or ";
            case DNF -> "add the repository yum.postgresql.org, or ";
            case BREW -> "get it from postgresapp.com, or ";
            case PACMAN -> "";
        };
    }

    String pgBackRest() {
        return command + " pgbackrest";
    }

    String redis() {
        return command + " " + redis;
    }
}
