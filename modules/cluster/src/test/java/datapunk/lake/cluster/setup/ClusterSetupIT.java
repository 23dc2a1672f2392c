package datapunk.lake.cluster.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.cluster.local.Programs;
import datapunk.lake.cluster.setup.Secrets.Password;
import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files that {@code cluster init} writes from its own example. */
@Tag("integrity")
class ClusterSetupIT {
    @TempDir
    Path folder;

    private Path file;

    @BeforeEach
    void init() throws IOException {
        file = folder.resolve("cluster.yml");
        ClusterSetup.writeExample(file);
        new ClusterSetup(file).init();
    }

    private void edit(String from, String to) throws IOException {
        String text = Files.readString(file);
        assertTrue(text.contains(from), from);
        Files.writeString(file, text.replace(from, to));
    }

    private String refusal() {
        return assertThrows(ClusterException.class, () -> new ClusterSetup(file).init())
                .getMessage();
    }

    private String read(String path) throws IOException {
        return Files.readString(folder.resolve(path));
    }

    @Test
    void everythingIsPrivateAndNoHostGetsTheKeyOfTheAuthority() throws IOException {
        String key = read("secrets/ca.key");
        for (String name : List.of("secrets", "hosts")) {
            try (var paths = Files.walk(folder.resolve(name))) {
                for (Path path : paths.toList()) {
                    String permissions = PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
                    assertTrue(permissions.endsWith("------"), path + " " + permissions);
                    if (name.equals("hosts") && Files.isRegularFile(path)) {
                        assertFalse(Files.readString(path).contains(key), path::toString);
                    }
                }
            }
        }
        String unit = read("hosts/a/systemd/lake-cluster-redis.service");
        assertFalse(unit.contains(Secrets.in(folder).password(Password.REDIS)), "units are world-readable");
        assertNotEquals(read("hosts/a/secrets/host.pem"), read("hosts/b/secrets/host.pem"));
    }

    @Test
    void aSecondRunKeepsTheSecretsAndAppliesChanges() throws IOException {
        String before = read("secrets/ca.pem") + read("hosts/b/secrets/lake.password");
        edit("#durability: quorum", "durability: available");
        edit("#archive:", "archive:");
        new ClusterSetup(file).init();
        assertEquals(before, read("secrets/ca.pem") + read("hosts/b/secrets/lake.password"));
        assertTrue(read("hosts/b/patroni.yml").contains("synchronous_mode_strict: false"));
        assertTrue(read("hosts/b/pgbackrest.conf").contains("repo1-path=/mnt/shared/archive"));
    }

    @Test
    void changesThatFilesCannotMakeAreRefused() throws IOException {
        edit("192.0.2.13", "192.0.2.14");
        assertTrue(refusal().contains("remove-node c"), refusal());
        edit("name: c", "name: d");
        assertTrue(refusal().contains("c is no longer in the cluster file"), refusal());
        edit(
                "name: d\n    address: 192.0.2.14",
                "name: c\n    address: 192.0.2.13\n  - {name: d, address: 192.0.2.14, runs: [lake]}");
        assertTrue(refusal().contains("add-node d"), refusal());
        edit("#first-port: 7400", "first-port: 7500");
        assertTrue(refusal().contains("cannot change"), refusal());
    }

    @ParameterizedTest
    @CsvSource({
        "s3://lake.example.org/x, '', has a dot",
        "s3://lake.archive, 'lake.s3.endpoint: https://s3.example.org', has a dot",
        "s3://lake-/x, '', Invalid bucket name",
        "s3://ab, '', Invalid bucket name",
        "s3://lake/x, 'lake.s3.endpoint: http://s3.example.org', requires TLS"
    })
    void anUnusableBucketIsRefusedBeforeAnythingIsWritten(String url, String setting, String why) throws IOException {
        String before = read("hosts/a/cluster.yml");
        useBucket(url, setting);
        assertTrue(refusal().contains(why), refusal());
        assertEquals(before, read("hosts/a/cluster.yml"));
        Path fresh = Files.createDirectory(folder.resolve("fresh"));
        file = Files.copy(file, fresh.resolve("cluster.yml"));
        assertTrue(refusal().contains(why), refusal());
        assertFalse(Files.exists(fresh.resolve("secrets")));
    }

    @Test
    void aClusterThatHasABucketWithDotsCanMoveToAnother() throws IOException {
        useBucket("s3://lake.example.org/v1.2", "");
        Files.copy(file, folder.resolve("hosts/a/cluster.yml"), StandardCopyOption.REPLACE_EXISTING);
        edit("lake.example.org", "lake-example");
        new ClusterSetup(file).init();
        assertTrue(read("hosts/a/pgbackrest.conf").contains("repo1-path=/v1.2\nrepo1-s3-bucket=lake-example\n"));
    }

    private void useBucket(String url, String setting) throws IOException {
        edit(
                "#archive: /mnt/shared/archive",
                "archive: " + url + "\nsettings:\n  lake.s3.access.key: a\n  lake.s3.secret.key: b\n  " + setting);
    }

    @Test
    void aHostsCopyOfTheFileCannotFoundAnotherCluster() {
        file = folder.resolve("hosts/a/cluster.yml");
        assertTrue(refusal().contains("where you first ran"), refusal());
    }

    @Test
    void theScriptsPassShellCheck() {
        assumeTrue(Programs.isInstalled("shellcheck"), "shellcheck is not installed");
        Shell.Result result = Shell.run(
                "shellcheck",
                "--exclude=SC1091,SC2050,SC2194", // sourced files are elsewhere; generated comparisons are constant
                folder.resolve("hosts/a/start.sh").toString(),
                folder.resolve("hosts/a/install.sh").toString());
        assertTrue(result.ok(), result.output());
    }

    @Test
    void systemdAcceptsTheUnits() {
        assumeTrue(Programs.isInstalled("systemd-analyze"), "systemd is not installed");
        Shell.Result result = Shell.run(
                "systemd-analyze",
                "verify",
                folder.resolve("hosts/a/systemd/lake-cluster.target").toString());
        assertTrue(result.ok() && !result.output().contains("lake-cluster"), result.output());
    }
}
