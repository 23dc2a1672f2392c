package datapunk.lake.cluster.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterFileTest {
    private static final String THREE = """
            hosts:
              - {name: a, address: 192.0.2.1}
              - {name: b, address: 192.0.2.2}
              - {name: c, address: 192.0.2.3}
            """;

    private static String refusal(String text) {
        return assertThrows(ClusterException.class, () -> ClusterFile.parse(text))
                .getMessage();
    }

    @Test
    void threeHostsAreEnoughAndGetQuorumDurability() {
        ClusterSpec spec = ClusterFile.parse(THREE);
        assertEquals(Durability.QUORUM, spec.durability());
        assertEquals(3, spec.hosts(Role.LAKE).size());
        assertEquals("192.0.2.2:7403", spec.endpoint(spec.host("b"), Port.POSTGRES));
        assertFalse(spec.software().etcd3());
    }

    @Test
    void valuesStayAsWrittenAndAHostsSettingsWin() {
        ClusterSpec spec = ClusterFile.parse(THREE + """
                  - {name: no, address: 192.0.2.4, runs: [lake], settings: {lake.port: 0080}}
                settings: {lake.port: 9000, lake.limit.key: off}
                parameters: {random_page_cost: 1.10}
                """);
        assertEquals(Map.of("lake.port", "0080", "lake.limit.key", "off"), spec.settings(spec.host("no")));
        assertEquals("1.10", spec.parameters().get("random_page_cost"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '  - {name: d, address: 192.0.2.4}'                      | etcd has 4 members         | runs: [database, lake]
            'dcs: etcd3'                                             | Patroni 3.0.2 with etcd3   | Patroni 3.0.3 or later
            'parameters: {synchronous_standby_names: ANY 1 (*)}'     | is set by hand             | "durability"
            'parameters: {synchronous_commit: local}'                | synchronous_commit         | Remove it
            'parameters: {Synchronous_Standby_Names: a}'             | line 5                     | lower case
            'parameters: {fsync: off}'                               | fsync                      | Remove it
            'settings: {lake.database.url: postgresql://x}'          | lake.database.url          | Remove it
            'durability: async'                                      | invalid durability "async" | quorum or available
            'durabilty: available'                                   | unknown key "durabilty"    | durability
            'hosts: []'                                              | "hosts" is set twice       | Remove one
            'first-port: 65530'                                      | "65530"                    | 1024 to 65529
            'archive: /mnt/my archive'                               | "/mnt/my archive"          | without spaces
            'archive: gs://bucket'                                   | "gs://bucket"              | s3://BUCKET/PATH
            'name: a;b'                                              | invalid name "a;b"         | lower-case letters
            'settings: {lake.url: "a\\nlake.open=true"}'              | line 5                     | single line
            '  - {name: a, address: 192.0.2.4, runs: [lake]}'        | two hosts are named "a"    | Rename
            '  - {name: d, address: 192.0.2.1, runs: [lake]}'        | the address 192.0.2.1      | Correct
            '  - {name: d, address: db.example.org, runs: [lake]}'   | "db.example.org"           | IPv4 address
            '  - {name: d, address: 192.0.2.256, runs: [lake]}'      | "192.0.2.256"              | IPv4 address
            '  - {name: d, runs: [lake]}'                            | "address" is missing       | IPv4 address
            '  - {name: d, address: 192.0.2.4, runs: []}'            | runs nothing               | Remove it
            '  - {name: d, address: 192.0.2.4, runs: lake}'          | line 5                     | must be a list
            """)
    void anUnsafeOrInvalidLineIsRefusedWithTheFix(String line, String problem, String fix) {
        String message = refusal(THREE + line);
        assertTrue(message.contains(problem) && message.contains(fix), message);
    }

    @ParameterizedTest
    @CsvSource({"3.0.2, false", "3.0.3, true", "3.0.10, true", "4.0.0, true", "10.0.1, true", "2.1.7, false"})
    void versionsAreComparedAsNumbers(String patroni, boolean safe) {
        assertEquals(safe, Software.isSafeWithEtcd3(patroni));
    }

    @Test
    void twoDatabasesNeedAThirdVoteAndDurabilityAvailable() {
        assertTrue(refusal(THREE.replaceFirst(".*name: c.*", "")).contains("at least 3 etcd members"));
        String witness = THREE.replace("192.0.2.3", "192.0.2.3, runs: [etcd]");
        assertTrue(refusal(witness).contains("durability: available"));
        assertEquals(
                2,
                ClusterFile.parse(witness + "durability: available")
                        .hosts(Role.DATABASE)
                        .size());
    }

    @Test
    void brokenFilesAreRefusedWithoutQuotingSecrets(@TempDir Path folder) throws IOException {
        assertTrue(refusal("").contains("empty"));
        assertTrue(refusal("- a\n- b").contains("key: value"));
        String broken = refusal(THREE + "settings: {lake.s3.secret.key: hunter2 ]");
        assertTrue(broken.contains("line 5") && !broken.contains("hunter2"), broken);
        Path file = Files.write(folder.resolve("cluster.yml"), new byte[] {(byte) 0xff, (byte) 0xfe, 'h', 0});
        assertTrue(assertThrows(ClusterException.class, () -> ClusterFile.read(file))
                .getMessage()
                .contains("UTF-8"));
        Files.writeString(file, THREE + "#".repeat(70_000));
        assertTrue(assertThrows(ClusterException.class, () -> ClusterFile.read(file))
                .getMessage()
                .contains("64 KiB"));
    }
}
