package datapunk.lake.mail;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.VerticleModule;
import io.vertx.core.Vertx;

/** Email threads, sanitised messages and contacts. */
public final class MailModule extends VerticleModule {
    /** Reads from this database. */
    public MailModule(Vertx vertx, Bus bus, String databaseUrl, boolean maskSecrets) {
        super("mail", vertx);
    }
}
