package datapunk.lake.monitor.pipeline;

import datapunk.lake.bus.Bus;
import io.vertx.core.VerticleBase;
import java.nio.file.Path;

/** Keeps the history of the ingestion stages. */
public final class PipelineVerticle extends VerticleBase {
    /** Keeps the history in this folder, which may not exist yet and is shared by the processes of a data folder. */
    public PipelineVerticle(Bus bus, Path folder) {}
}
