package datapunk.lake.embedding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.testkit.TimeLimit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the native libraries do to the network and the file system, observed in child processes. */
@TimeLimit(seconds = 120)
@Tag("integrity")
class NativeRuntimeIT {
    private static final String SENDING = "connect,sendto,sendmsg,sendmmsg";

    private final ChildJvm child;

    NativeRuntimeIT(@TempDir Path folder) {
        child = new ChildJvm(folder);
    }

    /** strace records and blocks every attempt, by Java or native code. A DNS lookup would be one too. */
    @Test
    void nothingConnectsOut() throws Exception {
        Path trace = child.folder().resolve("trace");
        List<String> strace = List.of(
                "strace",
                "--follow-forks",
                "--seccomp-bpf",
                "--trace=" + SENDING,
                "--inject=" + SENDING + ":error=ENETUNREACH",
                "--output=" + trace);
        assumeTrue(ChildJvm.canRun(strace), "strace is not installed or not permitted");
        try (ServerSocket control = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = Integer.toString(control.getLocalPort());
            assertEquals("384\nblocked", ChildJvm.output(child.embedOnce(strace, port)));
            List<String> attempts = Files.readAllLines(trace).stream()
                    .filter(line -> line.matches("\\d+ +(connect|send\\w+)\\(.*"))
                    .filter(line -> !line.contains("/nscd/socket")) // the JVM looks up its user at start-up
                    .toList();
            assertEquals(1, attempts.size(), attempts::toString);
            assertTrue(attempts.getFirst().contains("htons(" + port + ")"), attempts::toString);
        }
    }

    @Test
    void twoProcessesLeaveNoFilesWhenKilledAndRemoveAbandonedOnes() throws Exception {
        Path abandoned = Files.createFile(child.subfolder("tmp").resolve("lake-native-1-libtokenizers.so"));
        Files.setLastModifiedTime(abandoned, FileTime.fromMillis(0));
        Path beingExtracted = Files.createFile(abandoned.resolveSibling("lake-native-2-libtokenizers.so"));
        List<Process> processes = List.of(
                child.embedOnce(List.of()).start(), child.embedOnce(List.of()).start());
        try {
            for (Process process : processes) {
                assertEquals("384", process.inputReader().readLine());
            }
        } finally {
            for (Process process : processes) {
                process.destroyForcibly().waitFor();
            }
        }
        assertEquals(List.of(), filesIn("home"));
        assertEquals(List.of(), filesIn("data"));
        assertEquals(List.of(beingExtracted), filesIn("tmp"));
    }

    @Test
    @Tag("slow")
    void theDataFolderIsUsedIfTheTemporaryFolderIsNoexec() throws Exception {
        assertEquals("384", withMounts("noexec", "exec"));
    }

    @Test
    void withoutAUsableFolderTheErrorNamesBoth() throws Exception {
        String message = withMounts("size=1m", "noexec");
        assertTrue(message.contains(child.subfolder("tmp") + " (No space left on device)"), message);
        assertTrue(message.contains(child.subfolder("data") + " (failed to map segment"), message);
    }

    @Test
    @Tag("slow")
    void aReadOnlyTemporaryFolderIsExplained() throws Exception {
        String message = withMounts("ro", "exec");
        assertTrue(message.contains(child.subfolder("tmp") + " is writable"), message);
    }

    /** Embeds with a tmpfs on the temporary folder and one on the data folder, which only the child sees. */
    private String withMounts(String tmpOptions, String dataOptions) throws IOException, InterruptedException {
        List<String> mounts = List.of(
                "unshare",
                "--map-root-user",
                "--mount",
                "sh",
                "-c",
                "mount -t tmpfs -o $1 none \"$2\" && mount -t tmpfs -o $3 none \"$4\" && shift 4 && exec \"$@\"",
                "sh",
                tmpOptions,
                child.subfolder("tmp").toString(),
                dataOptions,
                child.subfolder("data").toString());
        assumeTrue(ChildJvm.canRun(mounts), "mount namespaces are not permitted");
        return ChildJvm.output(child.embedOnce(mounts));
    }

    private List<Path> filesIn(String name) throws IOException {
        try (Stream<Path> files = Files.list(child.subfolder(name))) {
            return files.toList();
        }
    }
}
