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
import io.vertx.ext.mail.MailResult;
import io.vertx.ext.mail.SMTPException;
import io.vertx.ext.mail.StartTLSOptions;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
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

    /** The connection is encrypted. A server may offer other methods that fail for its accounts, such as XOAUTH2. */
    private static final String USUAL_LOGINS = "PLAIN LOGIN";

    private static final String OTHER_LOGINS = "NTLM DIGEST-MD5 CRAM-SHA256 CRAM-SHA1 CRAM-MD5";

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
                    .distinct()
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
                    .setAuthMethods(USUAL_LOGINS)
                    .setPipelining(false)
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
        return sendUnsettled(notification, Map.of());
    }

    /** Sends to the recipients whose earlier attempt may succeed now, or who have had none. */
    private Future<Attempt> sendUnsettled(Notification notification, Map<String, Attempt> earlier) {
        List<String> due = config.to().stream()
                .filter(to -> !earlier.containsKey(to) || earlier.get(to).retry())
                .toList();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        return sendTo(due, notification, deadline).map(attempts -> {
            var all = new HashMap<>(earlier);
            for (int i = 0; i < due.size(); i++) {
                all.put(due.get(i), attempts.get(i));
            }
            return summarize(all);
        });
    }

    /**
     * Returns an attempt for each recipient. The client does not report why one of several was refused, so that one
     * gets a message of its own, whose status tells a closed mailbox from a temporary failure.
     */
    private Future<List<Attempt>> sendTo(List<String> recipients, Notification notification, long deadline) {
        var message = new MailMessage()
                .setFrom("Datapunk Lake <" + config.from() + ">")
                .setTo(recipients)
                .setSubject(encoded("[Lake] " + notification.title()))
                .addHeader("Auto-Submitted", "auto-generated")
                .setText(notification.body() + page.map(url -> "\n\n" + url).orElse("") + "\n");
        var settings = new MailConfig(server).setAllowRcptErrors(recipients.size() > 1);
        return transmit(message, settings, deadline)
                .recover(error -> mentions(error, "no allowed AUTH methods")
                        ? transmit(message, settings.setAuthMethods(OTHER_LOGINS), deadline)
                        : Future.failedFuture(error))
                .recover(
                        error -> settings.isAllowRcptErrors() && mentions(error, "no recipient addresses were accepted")
                                ? Future.succeededFuture(List.of())
                                : Future.failedFuture(error))
                .compose(accepted -> Future.all(recipients.stream()
                                .map(to -> accepted.contains(to) || recipients.size() == 1
                                        ? Future.succeededFuture(attempt(PostResult.DELIVERED, 250))
                                        : sendTo(List.of(to), notification, deadline)
                                                .map(List::getFirst))
                                .toList())
                        .map(all -> all.<Attempt>list()))
                .otherwise(error -> Collections.nCopies(recipients.size(), failure(error)));
    }

    /** Returns the recipients that the server accepted. */
    private Future<List<String>> transmit(MailMessage message, MailConfig settings, long deadline) {
        // The client verifies the host name only if the configuration names no algorithm, and it names one when used.
        MailClient client = MailClient.create(vertx, new MailConfig(settings));
        return client.sendMail(message)
                .timeout(Math.max(1, deadline - System.nanoTime()), TimeUnit.NANOSECONDS)
                .andThen(_ -> client.close())
                .map(MailResult::getRecipients);
    }

    private Attempt summarize(Map<String, Attempt> attempts) {
        List<Attempt> failures = config.to().stream()
                .map(to -> Objects.requireNonNull(attempts.get(to)))
                .filter(attempt -> !attempt.result().isDelivered())
                .toList();
        if (failures.isEmpty()) {
            return attempt(PostResult.DELIVERED, 250);
        }
        Attempt shown = failures.stream().filter(Attempt::retry).findFirst().orElse(failures.getFirst());
        String outcome = failures.size() < attempts.size()
                ? Attempt.PARTIAL
                : shown.result().outcome();
        return new Attempt(
                new PostResult(
                        System.currentTimeMillis(), outcome, shown.result().status()),
                shown.retry(),
                Optional.of(notification -> sendUnsettled(notification, attempts)));
    }

    private static boolean mentions(Throwable error, String text) {
        return String.valueOf(error.getMessage()).contains(text);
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
        if (text.contains("no allowed AUTH methods")) {
            return attempt("login-failed", 0); // the client's advice in this message mentions STARTTLS
        }
        if (text.contains("STARTTLS")) {
            return attempt("tls-failed", 0);
        }
        return attempt(text.toLowerCase(Locale.ROOT).contains("auth") ? "login-failed" : Poster.outcome(error), 0);
    }

    private static Attempt attempt(String outcome, int status) {
        return new Attempt(
                new PostResult(System.currentTimeMillis(), outcome, status),
                status < 500 && !outcome.equals(PostResult.DELIVERED));
    }
}
