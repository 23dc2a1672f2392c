package datapunk.lake.warming;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.warming.model.Ftrl;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class WarmerSnapshotTest {
    private static FakeCache trained() {
        var cache = new FakeCache(WarmerConfig.DEFAULT);
        for (int i = 0; i < 500; i++) {
            cache.advanceTo(cache.now + 7_000);
            cache.request(QuestionKey.tile(1 + i % 2, 10, 100 + i % 9, 200));
            cache.request(QuestionKey.day(1, 20_605 - i % 5));
            cache.invalidate(QuestionKey.tile(1, 10, 100 + i % 4, 200));
        }
        return cache;
    }

    @Test
    void aSnapshotRestoresEverything() {
        byte[] bytes = trained().warmer.snapshot();
        var other = new FakeCache(WarmerConfig.DEFAULT);

        other.warmer.restore(bytes);

        assertArrayEquals(bytes, other.warmer.snapshot());
        assertEquals(14, other.warmer.knownKeys(1).size());
    }

    @Test
    void aSnapshotWithoutTheModelOfThePagesRestoresTheRest() {
        byte[] bytes = trained().warmer.snapshot();
        var older = ByteBuffer.wrap(Arrays.copyOf(bytes, bytes.length - Ftrl.bytes()));
        older.putInt(8, older.capacity());
        var checksum = new CRC32C();
        checksum.update(older.array(), 0, older.capacity() - 8);
        older.putLong(older.capacity() - 8, checksum.getValue());
        var other = new FakeCache(WarmerConfig.DEFAULT);

        other.warmer.restore(older.array());

        assertArrayEquals(bytes, other.warmer.snapshot());
    }

    private static String assertRefused(byte[] bytes) {
        var cache = new FakeCache(WarmerConfig.DEFAULT);
        byte[] before = cache.warmer.snapshot();
        String message = assertThrows(SnapshotException.class, () -> cache.warmer.restore(bytes))
                .getMessage();
        assertArrayEquals(before, cache.warmer.snapshot());
        return message;
    }

    @Test
    void anIncompleteSnapshotIsRefused() {
        byte[] bytes = trained().warmer.snapshot();

        for (int length : new int[] {0, 3, 4, 11, 12, 20, 1_000, bytes.length / 2, bytes.length - 1}) {
            String message = assertRefused(Arrays.copyOf(bytes, length));
            assertTrue(message.endsWith("and was ignored."), message);
        }
    }

    @Test
    void aSnapshotWithOneWrongBitIsRefused() {
        byte[] bytes = trained().warmer.snapshot();
        bytes[bytes.length / 2] ^= 4;

        assertTrue(assertRefused(bytes).contains("incomplete or damaged"));
    }

    @Test
    void anotherVersionIsRefusedWithItsNumber() {
        byte[] bytes = trained().warmer.snapshot();
        ByteBuffer.wrap(bytes).putInt(4, WarmerSnapshot.SCHEMA + 1);

        assertTrue(assertRefused(bytes).contains("has version " + (WarmerSnapshot.SCHEMA + 1)));
    }

    @Test
    void otherBytesAreRefused() {
        assertTrue(assertRefused(
                        "not a snapshot at all, but long enough".getBytes(java.nio.charset.StandardCharsets.UTF_8))
                .contains("not a warming snapshot"));
    }
}
