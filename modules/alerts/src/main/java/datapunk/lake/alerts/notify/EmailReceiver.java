package datapunk.lake.alerts.notify;

import datapunk.lake.bus.store.live.WebhookApi.PostResult;
import datapunk.lake.edge.outbound.Poster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.TrustOptions;
import io.vertx.ext.mail.LoginOption;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.SMTPException;
import io.vertx.ext.mail.StartTLSOptions;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends plain-text emails through an SMTP server, on a new connection each time. */
public final class EmailReceiver implements Receiver {
    private static final int TIMEOUT_SECONDS = 25;
    private static final String PLAIN = "smtp+plain";
    private static final Map<String, Integer> PORTS = Map.of("smtp", 587, "smtps", 465, PLAIN, 25);

    private final Vertx vertx;
    private final Config config;
    private final MailConfig server;
    private final Optional<URI> page;

    private EmailReceiver(Vertx vertx, Config config, MailConfig server, Optional<URI> page) {
        this.vertx = vertx;
        this.config = config;
        this.server = server;
        this.page = page;
    }

    /** An account on the SMTP server. */
    public record Login(String user, String password) {
        @Override
        public String toString() {
            return "Login";
        }
    }

    /** The settings {@code lake.alerts.email.*}. */
    public record Config(URI server, Optional<Login> login, String from, List<String> to) implements Receiver.Config {
        /**
         * Reads them.
         *
         * @throws IllegalArgumentException that says which one is wrong
         */
        public static Config parse(String server, Optional<Login> login, Optional<String> from, String to) {
            String expected = "lake.alerts.email.server must be smtp://HOST:587 (STARTTLS), smtps://HOST:465 (TLS) or"
                    + " smtp+plain://HOST:25 (unencrypted). The user name and password have their own settings.";
            URI url = ReceiverUrl.parse(server, PORTS.keySet(), expected);
            if (!server.replaceFirst("/$", "").equals(ReceiverUrl.server(url))) {
                throw new IllegalArgumentException(expected);
            }
            if (login.isPresent() && url.getScheme().equals(PLAIN)) {
                throw new IllegalArgumentException(
                        "lake.alerts.email.password is never sent unencrypted. Use smtp:// or"
                                + " smtps:// in lake.alerts.email.server, or remove the user name and password.");
            }
            List<String> recipients = Stream.of(to.split(",", -1))
                    .map(text -> address("to", text.strip()))
                    .toList();
            return new Config(
                    url, login, from.map(text -> address("from", text)).orElse(recipients.getFirst()), recipients);
        }

        private static String address(String setting, String text) {
            if (!text.matches("[\\w.!#$%&'*+/=?^`{|}~-]+@[A-Za-z0-9.-]+")) {
                throw new IllegalArgumentException("Invalid address \"" + text + "\" in lake.alerts.email." + setting
                        + ". Use a plain ASCII address, such as ann@example.org.");
            }
            return text;
        }

        @Override
        public String name() {
            return "email";
        }

        @Override
        public Receiver create(Vertx vertx, Optional<TrustOptions> trust, Optional<URI> page) {
            String scheme = server.getScheme();
            var mail = new MailConfig()
                    .setHostname(server.getHost().replaceAll("[\\[\\]]", ""))
                    .setPort(server.getPort() > 0 ? server.getPort() : PORTS.getOrDefault(scheme, 0))
                    .setSsl(scheme.equals("smtps"))
                    .setStarttls(scheme.equals("smtp") ? StartTLSOptions.REQUIRED : StartTLSOptions.DISABLED)
                    .setLogin(login.isPresent() ? LoginOption.REQUIRED : LoginOption.DISABLED)
                    .setOwnHostname(from.substring(from.indexOf('@') + 1))
                    .setUserAgent("Datapunk-Lake")
                    .setKeepAlive(false)
                    .setIdleTimeout(TIMEOUT_SECONDS + 1);
            login.ifPresent(account -> mail.setUsername(account.user()).setPassword(account.password()));
            trust.ifPresent(mail::setTrustOptions);
            return new EmailReceiver(vertx, this, mail, page);
        }

        @Override
        public String toString() {
            return ReceiverUrl.server(server);
        }
    }

    @Override
    public Future<Attempt> send(Notification notification) {
        var message = new MailMessage()
                .setFrom("Datapunk Lake <" + config.from() + ">")
                .setTo(config.to())
                .setSubject(encoded("[Lake] " + notification.title()))
                .addHeader("Auto-Submitted", "auto-generated")
                .setText(notification.body() + page.map(url -> "\n\n" + url).orElse("") + "\n");
        // The client verifies the host name only if the configuration names no algorithm, and it names one when used.
        MailClient client = MailClient.create(vertx, new MailConfig(server));
        return client.sendMail(message)
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .andThen(_ -> client.close())
                .map(_ -> attempt(PostResult.DELIVERED, 250))
                .otherwise(EmailReceiver::failure);
    }

    /** RFC 2047. The mail client's own encoding turns emoji into question marks. */
    private static String encoded(String subject) {
        if (subject.matches("[ -~]*") && !subject.contains("=?")) {
            return subject;
        }
        return Pattern.compile("(?s).{1,11}")
                .matcher(subject)
                .results()
                .map(part -> Base64.getEncoder().encodeToString(part.group().getBytes(StandardCharsets.UTF_8)))
                .map(word -> "=?UTF-8?B?" + word + "?=")
                .collect(Collectors.joining(" "));
    }

    /** The server's words are not kept, because they may repeat an address or a credential. */
    private static Attempt failure(Throwable error) {
        if (error instanceof SMTPException reply) {
            return attempt(reply.getReplyCode() == 535 ? "login-failed" : "refused", reply.getReplyCode());
        }
        String text = String.valueOf(error.getMessage());
        if (text.contains("STARTTLS")) {
            return attempt("tls-failed", 0);
        }
        return attempt(text.toLowerCase(Locale.ROOT).contains("auth") ? "login-failed" : Poster.outcome(error), 0);
    }

    private static Attempt attempt(String outcome, int status) {
        return new Attempt(new PostResult(System.currentTimeMillis(), outcome, status), status < 500);
    }
}
