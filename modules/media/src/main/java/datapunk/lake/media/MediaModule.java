package datapunk.lake.media;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.VerticleModule;
import datapunk.lake.bus.media.MediaApi;
import io.vertx.core.Vertx;

/** Finds the files of photos, videos and emails, and makes thumbnails. */
public final class MediaModule extends VerticleModule {
    /** Answers {@link MediaApi} on this bus. */
    public MediaModule(Vertx vertx, Bus bus, MediaConfig config) {
        super("media", vertx, new MediaVerticle(vertx, bus, config));
    }
}
