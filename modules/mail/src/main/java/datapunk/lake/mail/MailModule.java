package datapunk.lake.mail;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.VerticleModule;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Sql;
import io.vertx.core.Vertx;

/** Email threads, sanitised messages and contacts. */
public final class MailModule extends VerticleModule {
    /** Reads from this database. */
    public MailModule(Vertx vertx, Bus bus, String databaseUrl, boolean maskSecrets) {
        super(
                "mail",
                vertx,
                new MailVerticle(
                        bus, Database.at(databaseUrl).admitting(Sql.of(MailModule.class, "session")), maskSecrets));
    }
}
