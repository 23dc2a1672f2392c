package datapunk.lake.testkit;

import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Debian's Dovecot on loopback. Every user name exists, has the same password, and keeps its emails in a Maildir. */
public final class Dovecot implements AutoCloseable {
    /** The password of every user. */
    public static final String PASSWORD = "Kj7-grüne-Tür";

    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");
    private static final String USER = IS_ROOT ? "nobody" : System.getProperty("user.name");

    @SuppressWarnings("InlineFormatString") // It would bury the constructor.
    private static final String CONFIGURATION = """
base_dir = %1$s/run
state_dir = %1$s/state
log_path = %1$s/log
protocols = imap
listen = 127.0.0.1
ssl_cert = <%1$s/fullchain.pem
ssl_key = <%1$s/privkey.pem
default_internal_user = %2$s
default_login_user = %2$s
default_internal_group = %3$s
first_valid_uid = 1
auth_failure_delay = 0
auth_verbose = yes
mail_location = maildir:~
mail_fsync = never
passdb {
  driver = passwd-file
  args = scheme=PLAIN username_format=all %1$s/passwords
}
userdb {
  driver = static
  args = uid=%2$s gid=%3$s home=%1$s/mail/%%u allow_all_users=yes
}
service anvil {
  chroot =
  unix_listener anvil-auth-penalty {
    mode = 0
  }
}
service imap-login {
  chroot =
  inet_listener imap {
    port = %4$d
  }
  inet_listener imaps {
    port = %5$d
  }
}
""";

    private final Path folder = Files.createTempDirectory(Path.of("/tmp"), "lake-dovecot-");
    private final SelfSigned keys = SelfSigned.write(folder, "imap.test");
    private final int port = FreePorts.one();
    private final int tlsPort = FreePorts.one();
    private final AtomicLong delivered = new AtomicLong(1_000_000_000);
    private final Process process;

    /** Starts a server, with further lines for its configuration, in which FOLDER stands for its own. */
    public Dovecot(String... settings) throws IOException {
        Files.writeString(folder.resolve("passwords"), "all:" + PASSWORD + "::::::\n");
        String group = Shell.run(List.of("id", "-gn", USER)).output().strip();
        Path file = Files.writeString(
                folder.resolve("dovecot.conf"),
                CONFIGURATION.formatted(folder, USER, group, port, tlsPort)
                        + String.join("\n", settings).replace("FOLDER", folder.toString()) + "\n");
        createFolder(folder.resolve("mail"));
        writeTokenKey();
        handOver(folder);
        handOver(folder.resolve("passwords"));
        process = new ProcessBuilder("/usr/sbin/dovecot", "-F", "-c", file.toString())
                .redirectErrorStream(true)
                .start();
        while (!Files.exists(folder.resolve("run/master.pid"))) {
            if (!process.isAlive()) {
                throw new IOException("Dovecot did not start: "
                        + process.inputReader().lines().toList());
            }
            LockSupport.parkNanos(5_000_000);
        }
    }

    /** Starts a server that also accepts, by XOAUTH2, the access tokens of a {@link MockAuthority}. */
    public static Dovecot acceptTokens() throws IOException {
        return new Dovecot(
                "auth_mechanisms = plain xoauth2",
                "passdb {\ndriver = oauth2\nmechanisms = xoauth2\nargs = FOLDER/oauth2.conf\n}");
    }

    /** With a local key, Dovecot checks a token without asking its issuer. */
    private void writeTokenKey() throws IOException {
        Path key = folder.resolve("keys/default/HS256/default");
        createFolder(folder.resolve("keys/default/HS256"));
        handOver(Files.write(key, Base64.getEncoder().encode(MockAuthority.KEY)));
        handOver(Files.writeString(
                folder.resolve("oauth2.conf"),
                "introspection_mode = local\nusername_attribute = sub\nlocal_validation_key_dict = fs:posix:prefix="
                        + folder + "/keys/\n"));
    }

    /** Returns the port that offers STARTTLS. */
    public int port() {
        return port;
    }

    /** Returns the port that starts with TLS. */
    public int tlsPort() {
        return tlsPort;
    }

    /** Returns the address with TLS. */
    public String url() {
        return "imaps://127.0.0.1:" + tlsPort;
    }

    /** Returns its certificate, which is valid for 127.0.0.1 but not for localhost. */
    public SelfSigned keys() {
        return keys;
    }

    /** Returns the Maildir of a folder, whose name is in modified UTF-7, and creates it if necessary. */
    public Path openMaildir(String user, String mailbox) throws IOException {
        Path maildir = folder.resolve("mail").resolve(user).resolve(mailbox.equals("INBOX") ? "" : "." + mailbox);
        for (String part : List.of("cur", "new", "tmp")) {
            createFolder(maildir.resolve(part));
        }
        return maildir;
    }

    /** Delivers an unread email, and returns its file. */
    public Path deliver(String user, String mailbox, byte[] email, Instant received) throws IOException {
        Path maildir = openMaildir(user, mailbox);
        String name = delivered.incrementAndGet() + ".test";
        Path file = Files.write(maildir.resolve("tmp").resolve(name), email);
        Files.setLastModifiedTime(file, FileTime.from(received));
        handOver(file);
        return Files.move(file, maildir.resolve("new").resolve(name));
    }

    /** Gives all users another password, and waits until the server will notice. */
    public void changePassword(String password) throws IOException {
        Files.writeString(folder.resolve("passwords"), "all:" + password + "::::::\n");
        long changed = Instant.now().getEpochSecond();
        // Dovecot looks at the file at most once in each second.
        while (Instant.now().getEpochSecond() == changed) {
            LockSupport.parkNanos(5_000_000);
        }
    }

    /** Runs doveadm, and returns its output. */
    public String administer(String... words) {
        Shell.Result result =
                Shell.run(Stream.concat(Stream.of("doveadm", "-c", folder + "/dovecot.conf"), Stream.of(words))
                        .toList());
        if (!result.ok()) {
            throw new IllegalStateException(result.output());
        }
        return result.output().strip();
    }

    /** Returns the lines of its log that contain all these texts. */
    public List<String> readLog(String... texts) {
        try {
            return Files.readAllLines(folder.resolve("log")).stream()
                    .filter(line -> Stream.of(texts).allMatch(line::contains))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void createFolder(Path path) throws IOException {
        if (!Files.exists(path)) {
            createFolder(Objects.requireNonNull(path.getParent()));
            handOver(Files.createDirectories(path));
        }
    }

    private static void handOver(Path path) throws IOException {
        Files.setOwner(
                path, path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
    }

    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
        Shell.run(List.of("rm", "-rf", folder.toString()));
    }
}
