package datapunk.lake.cluster.setup;

import datapunk.lake.cluster.spec.ClusterSpec;
import java.nio.file.Path;
import java.util.List;

/**
 * Where things are on a host.
 *
 * @param configuration the folder that {@code cluster init} writes for the host
 * @param state the folder of the services' data
 * @param postgresBin the folder of PostgreSQL's programs
 * @param lake the command that runs the lake, without arguments
 */
public record Layout(Path configuration, Path state, Path postgresBin, List<String> lake) {
    public Layout {
        lake = List.copyOf(lake);
    }

    /** The layout that the generated {@code install.sh} creates on Debian. */
    public static Layout debian(ClusterSpec spec) {
        return new Layout(
                Path.of("/etc/lake-cluster"),
                Path.of("/var/lib/lake-cluster"),
                Path.of("/usr/lib/postgresql", Integer.toString(spec.software().postgresql()), "bin"),
                List.of("/bin/sh", Path.of(spec.software().lakeHome(), "lake").toString()));
    }

    /** The secrets as the host sees them. */
    public Secrets secrets() {
        return Secrets.in(configuration);
    }

    /** PostgreSQL's data directory. */
    public Path postgresData() {
        return state.resolve("postgres/data");
    }

    /** The folder of PostgreSQL's Unix socket, through which the superuser needs no password. */
    public Path sockets() {
        return state.resolve("run");
    }

    /** The lake's data folder. */
    public Path lakeData() {
        return state.resolve("lake");
    }

    /** The lake's settings, for {@code LAKE_CONFIG}. */
    public Path lakeSettings() {
        return configuration.resolve("lake.properties");
    }
}
