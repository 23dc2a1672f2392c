package datapunk.lake.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Properties of readers and of {@link FileWalker} that hold for any bytes. */
final class ReaderProperties {
    /** Of each sample. {@code -Dlake.test.args=-Dlake.mutations=100000} tries as many. */
    private static final int MUTATIONS = Integer.getInteger("lake.mutations", 1000);

    private static final int ARCHIVES = 500;
    /** Longest time for a reader; it is only reached when a reader never ends. */
    private static final Duration GUARD = Duration.ofMinutes(10L * Integer.getInteger("lake.timeoutFactor", 1));

    private static final FormatReaders READERS = FormatReaders.standard();
    /** Bytes that reading one input may allocate: a count of its work that does not depend on the machine's speed. */
    private static final long MAX_ALLOCATED = 64L << 20;

    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    private static final byte[] RECORDS = SampleFiles.of("google-records");
    private static final byte[] GPX = SampleFiles.of("gpx");
    private static final long SEED = 20_240_229;

    private static byte[] mutated(byte[] bytes, Random random) {
        byte[] b = bytes.clone();
        for (int i = random.nextInt(4); i >= 0; i--) {
            int at = random.nextInt(b.length);
            switch (random.nextInt(6)) {
                case 0 -> b[at] = (byte) random.nextInt(256);
                case 1 -> b[at] ^= (byte) (1 << random.nextInt(8));
                case 2 -> b = Arrays.copyOf(b, Math.max(1, at));
                case 3 -> b[at] = (byte) "\"\\{}[]<>&,:0-9 e".charAt(random.nextInt(16));
                case 4 -> {
                    int n = Math.min(random.nextInt(40), b.length - at);
                    System.arraycopy(b, at, b, random.nextInt(b.length - n + 1), n);
                }
                default -> {
                    byte[] twice = Arrays.copyOf(b, b.length + at);
                    System.arraycopy(b, 0, twice, b.length, at);
                    b = twice;
                }
            }
        }
        return b;
    }

    private static FormatReader reader(byte[] bytes) {
        return READERS.find(new ContentHead(bytes)).or(READERS::lastResort).orElseThrow();
    }

    @Test
    void everyFormatHasASampleThatItsReaderRecognisesAndReadsWhole() {
        var formats = new TreeSet<String>();
        SampleFiles.all().forEach((name, bytes) -> {
            FormatReader reader = reader(bytes);
            assertEquals(SampleFiles.format(name), reader.format());
            CollectingSink sink = CollectingSink.of(reader, bytes);
            assertFalse(sink.records.isEmpty(), name);
            assertEquals(List.of(), sink.partial, name);
            formats.add(reader.format());
        });
        assertEquals(
                new TreeSet<>(READERS.all().stream().map(FormatReader::format).toList()), formats);
    }

    @TestFactory
    Stream<DynamicTest> noMutationOfAFileMakesItsReaderThrowOrHang() {
        return SampleFiles.all().entrySet().stream()
                .map(sample -> dynamicTest(sample.getKey(), () -> {
                    byte[] whole = sample.getValue();
                    FormatReader reader = reader(whole);
                    assertTimeoutPreemptively(GUARD, () -> {
                        for (int seed = 0; seed < MUTATIONS; seed++) {
                            byte[] bytes = mutated(whole, new Random(seed));
                            var head = new ContentHead(bytes);
                            READERS.all().forEach(r -> r.certainty(head));
                            long before = THREADS.getCurrentThreadAllocatedBytes();
                            CollectingSink sink = CollectingSink.of(reader, bytes);
                            String input = "mutation " + seed;
                            long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
                            if (allocated >= MAX_ALLOCATED) { // It may have loaded a table, such as the zones' names.
                                before = THREADS.getCurrentThreadAllocatedBytes();
                                CollectingSink.of(reader, bytes);
                                allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
                            }
                            assertTrue(allocated < MAX_ALLOCATED, input + " allocated " + allocated);
                            assertTrue(
                                    sink.fragments().stream().allMatch(f -> f.length() <= 400 && f.indexOf('\0') < 0),
                                    input);
                        }
                    });
                }));
    }

    @Test
    void noMutationOfAnArchiveMakesTheWalkerThrow() {
        byte[] inner = TestArchives.zip("a.json", RECORDS, "b.gpx", GPX);
        List<byte[]> archives = List.of(
                TestArchives.zip("a.json", RECORDS, "inner.zip", inner, "photo", "x"),
                TestArchives.gzip(TestArchives.tar("a.json", RECORDS, "inner.zip", inner)),
                TestArchives.tar("a.json", RECORDS, "b.gpx.gz", TestArchives.gzip(GPX)));
        var random = new Random(SEED);
        assertTimeoutPreemptively(GUARD, () -> {
            for (int i = 0; i < ARCHIVES; i++) {
                RecordingVisitor visited = RecordingVisitor.of(mutated(archives.get(i % archives.size()), random));
                assertEquals(visited.items.size(), visited.leftCount, "everything entered is left");
            }
        });
    }

    @Test
    void theResultDoesNotDependOnHowTheBytesArrive() throws IOException {
        var random = new Random(SEED);
        for (byte[] bytes : List.of(TestArchives.records(6000), RECORDS, GPX, SampleFiles.of("kml"))) {
            FormatReader reader =
                    READERS.find(new ContentHead(Arrays.copyOf(bytes, 2000))).orElseThrow();
            var whole = new CollectingSink();
            reader.read(Content.of(new ByteArrayInputStream(bytes)), whole);
            for (int most : new int[] {1, 7, 1000, 100_000}) {
                var pieces = new CollectingSink();
                reader.read(Content.of(new Pieces(bytes, most, random)), pieces);
                assertEquals(whole.records, pieces.records);
                assertEquals(whole.rejects, pieces.rejects);
                assertEquals(whole.elements, pieces.elements);
            }
        }
    }

    /** A stream whose bytes arrive in pieces of random length. */
    private static final class Pieces extends InputStream {
        private final ByteArrayInputStream in;
        private final int most;
        private final Random random;

        Pieces(byte[] bytes, int most, Random random) {
            this.in = new ByteArrayInputStream(bytes);
            this.most = most;
            this.random = random;
        }

        @Override
        public int read() {
            return in.read();
        }

        @Override
        public int read(byte[] b, int off, int len) {
            return in.read(b, off, Math.min(len, 1 + random.nextInt(most)));
        }
    }
}
