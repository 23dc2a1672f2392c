package datapunk.lake.app.cli.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.Installation;
import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceUnitTest {
    private static final Path HOME = Path.of("/srv/my \"lake\" 100%");
    private static final Path DATA = HOME.resolve("data");
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    @TempDir
    Path folder;

    private ServiceUnit written(boolean system, Map<String, String> environment) throws IOException {
        var unit = new ServiceUnit("lake", system, folder.resolve("my config"));
        unit.write(unit.text(new Installation(HOME, Optional.empty(), JAVA, Map.of()), DATA), environment);
        return unit;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void systemdFindsNothingWrongWithAUnitInAnOddFolder(boolean system) throws IOException {
        assumeTrue(Shell.run("systemd-analyze", "--version").ok(), "no systemd is installed");
        Shell.Result verified = Shell.run(
                "systemd-analyze", "verify", "" + written(system, Map.of()).file());
        assertTrue(verified.ok() && !verified.output().contains("lake.service"), verified::output);
    }

    @Test
    void theStandaloneJarIsNamedByItsFullPath() throws IOException {
        var unit = new ServiceUnit("lake", false, folder);
        var installation = new Installation(HOME, Optional.of(HOME.resolve("$old/../$new/lake.jar")), JAVA, Map.of());
        String text = unit.text(installation, DATA);
        assertTrue(text.contains("ExecStart=\"" + JAVA + "\" "), text);
        assertTrue(text.contains(" -jar \"/srv/my \\\"lake\\\" 100%%/$$new/lake.jar\" service run\n"), text);
        assumeTrue(Shell.run("systemd-analyze", "--version").ok(), "no systemd is installed");
        unit.write(text, Map.of());
        Shell.Result verified = Shell.run("systemd-analyze", "verify", "" + unit.file());
        assertTrue(verified.ok() && !verified.output().contains("lake.service"), verified::output);
    }

    @Test
    void passwordsArriveUnchangedAndOnlyTheOwnerCanReadThem() throws IOException {
        String url = "postgresql://me:secret $HOME `id` \" \\ ' %41@host/lake";
        ServiceUnit unit = written(true, Map.of("LAKE_DATABASE_URL", url, "OTHER_TOKEN", "x"));
        assertFalse(Files.readString(unit.file()).contains("secret"));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(unit.settingsFile())));
        String show = ". \"$0\"; printf %s \"$LAKE_DATABASE_URL$OTHER_TOKEN\"";
        assertEquals(url, Shell.run("sh", "-c", show, "" + unit.settingsFile()).output());
    }

    @Test
    void theServiceOfAnotherLakeIsLeftAlone() throws IOException {
        ServiceUnit unit = written(false, Map.of());
        assertTrue(unit.isInstalledFor(DATA));
        assertThrows(CommandException.class, () -> unit.isInstalledFor(folder));
        unit.delete();
        assertFalse(unit.isInstalledFor(DATA) || Files.exists(unit.settingsFile()));
    }

    @Test
    void installingAgainLosesNoSettingSilently() throws IOException {
        ServiceUnit unit = written(true, Map.of("LAKE_PORT", "81", "TZ", "UTC"));
        unit.requireAllIn(Map.of("LAKE_PORT", "82"));
        assertThrows(CommandException.class, () -> unit.requireAllIn(Map.of()));
    }

    @Test
    void atBootNothingIsBuilt() throws IOException {
        Path launcher = Files.copy(Path.of("../../lake"), folder.resolve("lake"));
        Files.copy(
                Path.of("checkout.sh"),
                Files.createDirectories(folder.resolve("modules/app")).resolve("checkout.sh"));
        assertEquals(
                new Shell.Result(1, "lake: the jar has not been built yet. Run: " + launcher + " build"),
                Shell.run("sh", "" + launcher, "service", "run"));
    }
}
