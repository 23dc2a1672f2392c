package datapunk.lake.app.cli.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceUnitTest {
    private static final Path HOME = Path.of("/srv/my \"lake\" 100%");
    private static final Path DATA = HOME.resolve("data");

    @TempDir
    Path folder;

    private ServiceUnit written(boolean system, Map<String, String> environment) throws IOException {
        var unit = new ServiceUnit("lake", system, folder.resolve("my config"));
        unit.write(unit.text(HOME, DATA), environment);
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
        assertEquals(
                new Shell.Result(1, "lake: the program is not built yet; build it with: ./lake build"),
                Shell.run("sh", "" + launcher, "service", "run"));
    }
}
