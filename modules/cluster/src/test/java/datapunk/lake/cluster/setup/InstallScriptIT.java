package datapunk.lake.cluster.setup;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.cluster.local.Programs;
import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A host's {@code install.sh} with the real apt, whose state is in a temporary folder and has nothing to download. */
class InstallScriptIT {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "15, 17, patroni, postgresql-15, set \"postgresql: 17\" in cluster.yml",
        "17, 15, patroni, postgresql-17, set \"postgresql: 15\" in cluster.yml",
        "15, 13, patroni, postgresql-15, Debian 12 or 13",
        "17, 17, other, patroni, Debian 12 or 13"
    })
    void aPackageThatTheSystemLacksIsNamedWithTheFix(int wanted, int offered, String extra, String absent, String fix)
            throws IOException {
        assumeTrue(Programs.isInstalled("apt-get") && "root".equals(System.getProperty("user.name")), "needs apt");
        assumeTrue(Files.notExists(Path.of("/etc/lake-cluster")), "this machine is a cluster host");
        Path file = Files.writeString(folder.resolve("cluster.yml"), """
                postgresql: %d
                hosts:
                  - {name: a, address: 127.0.0.1, runs: [database, etcd]}
                  - {name: b, address: 192.0.2.2}
                  - {name: c, address: 192.0.2.3}
                """.formatted(wanted));
        new ClusterSetup(file).init();
        String postgres = "postgresql-" + offered;
        Path apt = offer("etcd-server", "redis-server", "python3-etcd", postgres, postgres + "-postgis-3", extra);

        Shell.Result result =
                Shell.run("env", "APT_CONFIG=" + apt, "DPKG_ADMINDIR=" + folder, "sh", folder + "/hosts/a/install.sh");
        assertEquals(1, result.status(), result::output);
        assertTrue(result.output().contains("apt has no package " + absent), result::output);
        assertTrue(result.output().contains(fix), result::output);
    }

    /** Returns the configuration of an apt that knows only these packages. */
    private Path offer(String... packages) throws IOException {
        Path root = folder.resolve("apt");
        Files.createDirectories(root.resolve("var/lib/apt/lists/partial"));
        Files.createDirectories(root.resolve("var/cache/apt/archives/partial"));
        Files.writeString(
                Files.createDirectories(root.resolve("etc/apt")).resolve("sources.list"),
                "deb [trusted=yes] file:" + root + " ./\n");
        Files.writeString(
                root.resolve("Packages"),
                Stream.of(packages)
                        .map(name -> "Package: " + name + "\nVersion: 1\nArchitecture: all\nFilename: absent.deb\n")
                        .collect(joining("\n")));
        return Files.writeString(
                root.resolve("apt.conf"), """
                Dir "%s";
                Dir::State::status "%s";
                APT::Sandbox::User "root";
                """.formatted(root, Files.createFile(folder.resolve("status"))));
    }
}
