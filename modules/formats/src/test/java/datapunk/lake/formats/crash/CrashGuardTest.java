package datapunk.lake.formats.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.FilePass;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.calendar.CalendarReader;
import datapunk.lake.formats.contacts.VcardReader;
import datapunk.lake.formats.mail.MboxReader;
import datapunk.lake.model.ItemRecord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a crash or an error costs. Most tests stage a death with a copy of the trails, which no process has locked. */
class CrashGuardTest {
    private static final UUID FILE = new UUID(1, 1);
    private static final UUID WORK = new UUID(2, 2);

    @TempDir
    Path folder;

    /** Reads in a process of its own, in which "b" fills the heap. */
    static void main(String[] arguments) throws IOException {
        List<long[]> heap = new ArrayList<>();
        System.out.print(readParts(Path.of(arguments[0]), WORK, false, name -> {
            while (name.equals("b")) {
                heap.add(new long[(1 << 20) + heap.size()]);
            }
        }));
    }

    private static CrashGuard open(Path folder, UUID work, boolean retries) {
        return new CrashGuard(CrashJournal.in(folder), work, retries, CancellationException.class::isInstance);
    }

    /** Reads the parts a, b and c, each of which gives one rejected record with its name. */
    private static String readParts(Path folder, UUID work, boolean retries, Consumer<String> reading)
            throws IOException {
        return read(open(folder, work, retries), 0, (_, sink) -> {
            for (String name : List.of("a", "b", "c")) {
                sink.readPart(
                        name.charAt(0),
                        () -> {
                            reading.accept(name);
                            sink.reject(name, "", 0, "");
                        },
                        () -> name);
            }
        });
    }

    private String readParts(Consumer<String> reading) throws IOException {
        return readParts(folder, WORK, false, reading);
    }

    /** Reads a file without parts, of whose records a, b and c some have been committed. */
    private String readWhole(int committed, Consumer<String> reading) throws IOException {
        return read(open(folder, WORK, false), committed, (_, sink) -> {
            for (String name : List.of("a", "b", "c")) {
                reading.accept(name);
                sink.reject(name, "", 0, "");
            }
        });
    }

    private static String read(CrashGuard guard, int committed, FilePass reader) throws IOException {
        var sink = new CollectingSink();
        try (guard) {
            guard.read(
                    FILE,
                    reader,
                    Content.of(InputStream.nullInputStream()),
                    sink,
                    () -> sink.rejects.size() < committed);
        } catch (CancellationException _) {
            return "died";
        }
        return sink.rejects.stream().map(CollectingSink.Reject::reason).collect(Collectors.joining(" "));
    }

    private Consumer<String> dieAt(String deadly) {
        return name -> {
            if (name.equals(deadly)) {
                die();
            }
        };
    }

    private void die() {
        try (Stream<Path> files = Files.list(folder.resolve("crashes"))) {
            for (Path trail :
                    files.filter(file -> file.toString().endsWith(Trail.ENDING)).toList()) {
                Files.copy(trail, trail.resolveSibling("dead-" + trail.getFileName()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new CancellationException();
    }

    @Test
    void aPartThatEndsTwoProcessesIsSkippedByAllLaterOnes() throws Exception {
        var java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                CrashGuardTest.class.getName(),
                folder.toString());
        assertEquals(3, java.start().waitFor());
        assertEquals(3, java.start().waitFor());
        Process third = java.start();
        assertEquals("a set-aside c", new String(third.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertEquals(0, third.waitFor());
        assertEquals("a set-aside c", readParts(folder, UUID.randomUUID(), false, _ -> {}));
        assertEquals(1, CrashJournal.in(folder).countSetAside(WORK));
    }

    @Test
    void oneDeathIsForgottenOnceThePartHasBeenRead() throws IOException {
        readParts(dieAt("b"));
        readParts(dieAt("c"));
        readParts(dieAt("b"));
        assertEquals("a b c", readParts(_ -> {}));
    }

    @Test
    void deathsAtDifferentPlacesOfAFileDoNotAddUp() throws IOException {
        readWhole(0, dieAt("c"));
        readWhole(0, dieAt("b"));
        readWhole(0, dieAt("a"));
        assertEquals("a b c", readWhole(0, _ -> {}));
    }

    @Test
    void aDeathWhileTheReaderWaitsIsNotItsFault() throws IOException {
        for (int i = 0; i < 2; i++) {
            readParts(name -> CrashGuard.pause(() -> dieAt("b").accept(name)));
        }
        assertEquals("a b c", readParts(_ -> {}));
    }

    @Test
    void aReaderThatRanBesideTheCulpritIsCleared() throws Exception {
        var isReading = new CountDownLatch(1);
        var released = new CountDownLatch(1);
        var innocent = new UUID(3, 3);
        Thread other = Thread.ofPlatform().start(() -> {
            try (var guard = open(folder, innocent, false)) {
                guard.attempt(innocent, () -> {
                    isReading.countDown();
                    released.await();
                });
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        isReading.await();
        readParts(dieAt("b"));
        released.countDown();
        other.join();

        readParts(dieAt("b"));
        assertEquals("a set-aside c", readParts(_ -> {}));
        try (var guard = open(folder, innocent, false)) {
            assertTrue(guard.attempt(innocent, () -> {}));
        }
    }

    @Test
    void committedRecordsKeepTheirNumbersInEveryLaterReading() throws IOException {
        readWhole(0, dieAt("c"));
        readWhole(1, dieAt("c"));
        assertEquals("a set-aside", readWhole(1, dieAt("c")));
        assertEquals("a set-aside", readWhole(5, dieAt("c")));
    }

    @Test
    void aFileThatCrashesAtChangingPlacesIsSetAsideOnRequestButOnlyOnce() throws IOException {
        CrashJournal journal = CrashJournal.in(folder);
        assertFalse(journal.setAsideLastFile(WORK));
        readWhole(0, dieAt("c"));
        assertTrue(journal.setAsideLastFile(WORK));
        assertFalse(journal.setAsideLastFile(WORK));
        assertEquals("a set-aside", readWhole(1, dieAt("c")));
    }

    @Test
    void aRetryReadsThePartOrCostsOneCrash() throws IOException {
        readParts(dieAt("b"));
        readParts(dieAt("b"));
        UUID retry = UUID.randomUUID();
        assertEquals("died", readParts(folder, retry, true, dieAt("b")));
        assertEquals("a set-aside c", readParts(folder, retry, true, dieAt("b")));
        assertEquals("a b c", readParts(folder, UUID.randomUUID(), true, _ -> {}));
        assertEquals("a b c", readParts(_ -> {}));
    }

    @Test
    void anErrorCostsOnlyItsPartOrFile() throws IOException {
        Consumer<String> overflow = name -> {
            if (name.equals("b")) {
                throw new StackOverflowError();
            }
        };
        assertEquals("a set-aside c", readParts(overflow));
        assertEquals("a set-aside", readWhole(0, overflow));
        assertThrows(
                UncheckedIOException.class,
                () -> readParts(_ -> {
                    throw new UncheckedIOException(new IOException());
                }));
    }

    @Test
    void emailsAppointmentsAndContactsAreSkippedOneByOneAndNamed() throws IOException {
        String email = "From x Mon Jan  5 08:00:00 2015\nFrom: ida@example.org\nSubject: %s\n\nText\n\n";
        String event = "BEGIN:VEVENT\nSUMMARY:%s\nDTSTART:20150105T080000Z\nEND:VEVENT\n";
        assertSkipsSecond(new MboxReader(), "", email);
        assertSkipsSecond(new CalendarReader(), "BEGIN:VCALENDAR\n", event);
        assertSkipsSecond(new VcardReader(), "", "BEGIN:VCARD\nFN:%s\nEND:VCARD\n");
    }

    private void assertSkipsSecond(FormatReader reader, String header, String part) throws IOException {
        String before = header + part.replace("%s", "Before");
        String text = before + part.replace("%s", "Deadly") + part.replace("%s", "After");
        UUID file = CrashGuard.identify(reader, "file", "");
        var sink = new CollectingSink();
        try (var guard = open(folder, WORK, false)) {
            CrashJournal.in(folder)
                    .save(new Suspect(new Place(new Place.Item(file, before.length()), 0, 0), WORK, true));
            var content = Content.of(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
            guard.read(file, reader::read, content, sink, () -> false);
        }
        assertEquals(
                List.of("Before", "After"),
                sink.items().stream()
                        .map(ItemRecord::texts)
                        .map(texts -> texts.title())
                        .toList());
        assertEquals(List.of("set-aside "), sink.reasons());
        assertTrue(sink.fragments().getFirst().contains("Deadly"), sink.fragments()::toString);
        assertEquals(List.of(), sink.partial);
    }
}
