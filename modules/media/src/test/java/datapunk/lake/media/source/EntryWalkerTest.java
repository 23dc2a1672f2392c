package datapunk.lake.media.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.formats.crash.CrashJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files inside a container. */
final class EntryWalkerTest {
    private static final int LARGE = 3 << 20;

    @TempDir
    private Path folder;

    /** The attachment is too large to wait in memory. */
    private SourceGuard crashes;

    @BeforeEach
    void guard() {
        crashes = new SourceGuard(new CrashGuard(CrashJournal.in(folder), UUID.randomUUID(), false, _ -> false), "");
    }

    @AfterEach
    void close() {
        crashes.guard().close();
    }

    private Path writeNotebook() throws IOException {
        String data = Base64.getMimeEncoder().encodeToString(new byte[LARGE]);
        return Files.writeString(
                folder.resolve("a.enex"),
                "<en-export><note><title>A</title><created>20200101T000000Z</created><resource><data encoding=\"base64\">"
                        + data + "</data><mime>application/pdf</mime></resource></note></en-export>");
    }

    @Test
    void anAttachmentWaitsInTheFolderOfTheWalk() throws IOException {
        Path scratch = Files.createDirectory(folder.resolve("scratch"));
        List<Long> waiting = new ArrayList<>();

        EntryWalker.walk(writeNotebook(), "a.enex", scratch, crashes, (entry, _) -> {
            if (entry.container().isPresent()) {
                try (Stream<Path> files = Files.walk(scratch)) {
                    files.filter(Files::isRegularFile)
                            .forEach(file -> waiting.add(file.toFile().length()));
                }
            }
        });

        assertEquals(1, waiting.size());
        assertTrue(waiting.getFirst() > LARGE / 2, "only its start stays in memory");
    }

    @Test
    void aFolderThatCannotBeWrittenIsNoDamage() throws IOException {
        Path notebook = writeNotebook();

        assertThrows(
                IOException.class,
                () -> EntryWalker.walk(notebook, "a.enex", folder.resolve("missing"), crashes, (_, _) -> {}));
    }
}
