package datapunk.lake.web.upload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.originals.OriginalStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadQuotaTest {
    private final AtomicLong nanos = new AtomicLong();
    private UploadFolder folder;
    private UploadQuota quota;

    @BeforeEach
    void create(@TempDir Path root) {
        folder = new UploadFolder(root.resolve("account-2"), _ -> Long.MAX_VALUE, new Owner(2), OriginalStore.in(root));
        quota = new UploadQuota(100, folder, nanos::get);
    }

    private void assertRefused(long bytes, long used) {
        var fault = assertThrows(FaultException.class, () -> quota.begin("a", bytes))
                .fault();
        assertEquals("upload-quota", fault.code());
        assertTrue(fault.detail().contains("of which " + used + " are used"), fault.detail());
    }

    @Test
    void admittedUploadsCountAtOnceAndThoseOfOtherProcessesAtTheNextCount() throws IOException {
        quota.begin("a", 60);
        folder.begin("of another process", 30);
        assertRefused(41, 60);
        nanos.addAndGet(UploadQuota.COUNT_VALIDITY.toNanos());
        assertRefused(11, 90);
        quota.begin("b", 10);
        assertRefused(Long.MAX_VALUE, 100);
    }

    @Test
    void aKeptFileCountsOnceAndADeletedUploadNoLonger() throws IOException {
        String kept = quota.begin("a", 60);
        Files.write(folder.part(kept), new byte[60]);
        folder.store(folder.verify(kept, "", -1));
        folder.delete(quota.begin("b", 40));
        quota.discardCount();
        assertRefused(41, 60);
    }
}
