package datapunk.lake.mail;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.mail.MailApi;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.formats.mail.MailBytes;
import datapunk.lake.formats.mail.MimeMessage;
import datapunk.lake.mail.query.StoredEmail;
import datapunk.lake.mail.query.Threads;
import datapunk.lake.mail.render.MailFiles;
import datapunk.lake.mail.render.MessageView;
import datapunk.lake.mail.render.Secrets;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Opens the original of an email through {@code media}. Calls block.
 *
 * @param parsers few threads, which limits the memory for parsing
 */
record MessageReader(Bus bus, Threads threads, Secrets secrets, Tasks parsers) {
    private static final Logger LOG = Logger.getLogger(MessageReader.class.getName());

    /** After this time, the stored text is shown while the original is still being fetched. */
    private static final int WAIT_SECONDS = 10;

    private static final Fault PENDING = new Fault(
            Fault.Category.CAPACITY,
            "media-pending",
            "The original is still being loaded. Try again in a few seconds.");
    private static final Fault UNREADABLE =
            Fault.missing("media-damaged", "The original cannot be read, or no longer contains this email.");

    private interface Use<T> {
        T apply(MimeMessage message) throws IOException;
    }

    JsonObject read(MailApi.ReadMessage request) {
        StoredEmail email = threads.find(request.email());
        return open(request.email(), email)
                .timeout(WAIT_SECONDS, TimeUnit.SECONDS)
                .recover(error -> Future.failedFuture(error instanceof FaultException ? error : PENDING.exception()))
                .compose(file ->
                        parse(file, email, message -> new MessageView(email, secrets).of(message, request.images())))
                .recover(error -> error instanceof FaultException e
                        ? parsers.run(() -> new MessageView(email, secrets).withoutOriginal(e.fault()))
                        : Future.failedFuture(error))
                .await();
    }

    MailApi.MailFile file(MailApi.OpenFile request) {
        StoredEmail email = threads.find(request.email());
        Use<MailApi.MailFile> use = message -> request.part().isPresent()
                ? MailFiles.part(message, request.part().getAsInt(), secrets)
                : MailFiles.original(message, email.subject(), secrets);
        return parse(open(request.email(), email).await(), email, use).await();
    }

    private Future<MediaApi.MediaFile> open(MailApi.Email request, StoredEmail email) {
        return bus.ask(MediaApi.OPEN, new MediaApi.Item(request.owner(), email.id()));
    }

    private <T> Future<T> parse(MediaApi.MediaFile file, StoredEmail email, Use<T> use) {
        var bytes = new MailBytes(
                file.path(), file.offset(), file.length(), file.type().equals("application/mbox"));
        return parsers.run(() -> {
            try {
                return use.apply(MimeMessage.read(bytes, email.headers().messageId())
                        .filter(message -> message.isDated(email.headers().first("Date")))
                        .orElseThrow(UNREADABLE::exception));
            } catch (IOException e) {
                LOG.log(Level.FINE, "event=mail-unreadable", e);
                throw UNREADABLE.exception();
            }
        });
    }
}
