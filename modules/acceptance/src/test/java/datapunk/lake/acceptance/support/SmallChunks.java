package datapunk.lake.acceptance.support;

import datapunk.lake.ingest.job.ImportLimits;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Makes the lakes of a test class, also those in other processes, commit after every thousand records. */
public final class SmallChunks implements BeforeAllCallback, AfterAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        System.setProperty(ImportLimits.CHUNK_PROPERTY, "1000");
    }

    @Override
    public void afterAll(ExtensionContext context) {
        System.clearProperty(ImportLimits.CHUNK_PROPERTY);
    }
}
