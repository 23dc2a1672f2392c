package datapunk.lake.backup.key;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.servers.Shell;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProtectionTest {
    private static final RecoveryKey KEY =
            RecoveryKey.parse("0123-4567-89AB-CDEF-GHJK-MNPQ-RSTV-WXYZ").orElseThrow();

    @TempDir
    Path folder;

    private Path encrypt(byte[] content) throws IOException {
        Path file = folder.resolve("file.gpg");
        try (OutputStream out = Protection.of(KEY).create(file)) {
            out.write(content);
        }
        return file;
    }

    private static byte[] decrypt(byte[] stored, RecoveryKey key) throws IOException {
        try (InputStream in = Protection.of(key).open(new ByteArrayInputStream(stored))) {
            return in.readAllBytes();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 65_530, 300_000})
    void gnupgOpensWhatTheLakeWrites(int size) throws Exception {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        Path stored = encrypt(content);
        Path clear = folder.resolve("clear");
        Shell.Result result = Shell.run(
                "gpg",
                "--homedir=" + folder,
                "--batch",
                "--no-autostart",
                "--pinentry-mode=loopback",
                "--passphrase=" + KEY.text(),
                "--output=" + clear,
                "-d",
                stored.toString());
        assertTrue(result.ok(), result::output);
        assertArrayEquals(content, Files.readAllBytes(clear));
        assertArrayEquals(content, decrypt(Files.readAllBytes(stored), KEY));
    }

    @Test
    void noChangedOrShortenedFileGivesOtherContent() throws IOException {
        byte[] content = "a letter from the bank".getBytes(StandardCharsets.UTF_8);
        byte[] stored = Files.readAllBytes(encrypt(content));
        assertThrows(IOException.class, () -> decrypt(stored, RecoveryKey.generate()));
        for (int position = 0; position < stored.length; position++) {
            byte[] shortened = Arrays.copyOf(stored, position);
            assertThrows(IOException.class, () -> decrypt(shortened, KEY));
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                byte[] changed = stored.clone();
                changed[position] = (byte) (changed[position] ^ (1 << bit));
                try {
                    assertArrayEquals(content, decrypt(changed, KEY));
                } catch (IOException _) {
                    // Refusing it is right too. A few bits of the framing do not matter.
                }
            }
        }
    }

    @Test
    void aKeyIsReadAsPeopleTypeIt() {
        for (String typed : List.of(
                " ol23 4567 89ab cdef ghjk mnpq rstv wxyz\r",
                "0I23456789ABCDEFGHJKMNPQRSTVWXYZ",
                "\ufeff" + KEY.text())) {
            assertEquals(Optional.of(KEY), RecoveryKey.parse(typed), typed);
        }
        assertEquals(Optional.empty(), RecoveryKey.parse(KEY.text().substring(1)));
        assertEquals(Optional.empty(), RecoveryKey.parse(KEY.text().replace('Z', 'U')));
    }

    @Test
    void aKeyIsConfirmedOnlyByTypingItBackAndIsNeverLost() throws IOException {
        var keys = new KeyFile(folder);
        assertFalse(keys.confirm(KEY));
        RecoveryKey shown = keys.show();
        assertEquals(shown, keys.show());
        assertFalse(keys.confirm(KEY));
        assertEquals(Optional.empty(), keys.findConfirmed());

        keys.adopt(KEY);
        keys.adopt(RecoveryKey.generate());
        assertEquals(Optional.of(KEY), keys.findConfirmed());
        assertEquals(
                shown.text(),
                Files.readString(folder.resolve("backup.key." + shown.id())).strip());
        assertEquals(
                "rw-------",
                PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("backup.key"))));
    }
}
