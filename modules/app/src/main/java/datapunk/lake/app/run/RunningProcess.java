package datapunk.lake.app.run;

import datapunk.lake.mqtt.broker.BrokerConfig;
import datapunk.lake.servers.ProcessLiveness;
import datapunk.lake.web.devices.PhoneAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A process of the lake that runs on a data folder. It is described in a file that only its owner can read, by which
 * commands find it: {@code run/server.properties} for the first process and {@code run/joined-PORT.properties} for
 * others.
 *
 * @param pid process
 * @param host address it listens on
 * @param port port of its API
 * @param key local key of the owner on this machine; new at every start
 * @param open whether the API can be used without a token
 * @param joined whether it joined a running lake
 * @param commandPort plain HTTP on 127.0.0.1 for commands, if {@code port} speaks TLS; else 0
 * @param named its address for people, if the settings or the certificate name one
 * @param ownCertificate the file of the certificate, if the lake has made it
 */
public record RunningProcess(
        long pid,
        String host,
        int port,
        String key,
        boolean open,
        boolean joined,
        int commandPort,
        Optional<URI> named,
        Optional<Path> ownCertificate) {
    static final Set<String> LOOPBACK = Set.of("127.0.0.1", "::1", "localhost");
    static final String FOLDER = "run";
    private static final String MAIN = "server.properties";
    private static final String JOINED = "joined-";
    private static final String ENDING = ".properties";

    /** Its address for commands, which work whatever name the certificate has and whoever has signed it. */
    public URI url() {
        return commandPort == 0 ? listening() : URI.create("http://127.0.0.1:" + commandPort);
    }

    private String scheme() {
        return commandPort == 0 ? "http://" : "https://";
    }

    /** Its address on this machine. */
    public URI listening() {
        return switch (host) {
            case "0.0.0.0", "::", "127.0.0.1" -> URI.create(scheme() + "127.0.0.1:" + port);
            default -> URI.create(scheme() + (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port);
        };
    }

    /** Its address for people: one that other devices can open, if it listens to them. */
    public URI address() {
        return named.orElseGet(() -> URI.create(scheme() + NetworkAddress.ofListener(host) + ":" + port));
    }

    /** Its address without a browser's warning, if it has its own certificate and also listens on loopback. */
    public Optional<URI> findLocalAddress() {
        return ownCertificate
                .filter(_ -> NetworkAddress.WILDCARDS.contains(host) && named.isEmpty())
                .map(_ -> URI.create("http://localhost:" + port));
    }

    /** Whether other devices can reach it. */
    public boolean inNetwork() {
        return !LOOPBACK.contains(named.map(URI::getHost).orElse(host));
    }

    /** Where phones find it now. A broker on a loopback address is of no use to them, also not behind a web proxy. */
    PhoneAddress forPhones(BrokerConfig mqtt) {
        boolean tls = mqtt.tlsPort().isPresent();
        Optional<PhoneAddress.Broker> broker = (tls ? mqtt.tlsPort() : mqtt.port())
                .stream()
                        .mapToObj(number -> new PhoneAddress.Broker(number, tls))
                        .findAny();
        URI address = address();
        PhoneAddress.Reach reach = named.isPresent() ? PhoneAddress.Reach.CONFIGURED : PhoneAddress.Reach.NETWORK;
        boolean reachable = inNetwork() && !LOOPBACK.contains(address.getHost());
        // Another port belongs to a proxy, which has a certificate of its own.
        boolean isSelfSigned = ownCertificate.isPresent() && address.getPort() == port;
        return new PhoneAddress(
                isSelfSigned ? URI.create("http://" + address.getRawAuthority()) : address,
                address,
                reachable ? reach : PhoneAddress.Reach.MACHINE,
                broker.filter(_ -> !LOOPBACK.contains(host)));
    }

    private Path file(Path data) {
        return data.resolve(FOLDER).resolve(joined ? JOINED + port + ENDING : MAIN);
    }

    /** Writes the file. */
    public void write(Path data) {
        Path file = file(data);
        var properties = new Properties();
        properties.setProperty("pid", Long.toString(pid));
        properties.setProperty("start", ProcessLiveness.start(pid));
        properties.setProperty("host", host);
        properties.setProperty("port", Integer.toString(port));
        properties.setProperty("key", key);
        properties.setProperty("commandPort", Integer.toString(commandPort));
        named.ifPresent(address -> properties.setProperty("url", address.toString()));
        ownCertificate.ifPresent(path -> properties.setProperty("ownCertificate", path.toString()));
        properties.setProperty("open", Boolean.toString(open));
        try {
            Files.createDirectories(file.getParent());
            Path fresh = Files.createTempFile(
                    file.getParent(),
                    "note",
                    ".new",
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            try (var out = Files.newBufferedWriter(fresh)) {
                properties.store(out, "A lake process running in this data folder.");
            }
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes the file. */
    public void remove(Path data) {
        try {
            Files.deleteIfExists(file(data));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A running process on a data folder: the first one, or else one that joined. */
    public static Optional<RunningProcess> of(Path data) {
        return all(data).stream().findFirst();
    }

    /** All running processes on a data folder: the first one, then those that joined, by port. */
    public static List<RunningProcess> all(Path data) {
        List<RunningProcess> found = new ArrayList<>();
        for (Path note : notes(data)) {
            read(note).ifPresent(found::add);
        }
        found.sort(Comparator.comparing(RunningProcess::joined).thenComparing(RunningProcess::port));
        return found;
    }

    /** Deletes the files of processes that no longer run. */
    static void forgetDead(Path data) {
        for (Path note : notes(data)) {
            if (read(note).isEmpty()) {
                note.toFile().delete();
            }
        }
    }

    private static List<Path> notes(Path data) {
        Path folder = data.resolve(FOLDER);
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(RunningProcess::isNote).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isNote(Path file) {
        String name = file.getFileName().toString();
        return name.equals(MAIN) || name.startsWith(JOINED) && name.endsWith(ENDING);
    }

    private static Optional<RunningProcess> read(Path note) {
        var properties = new Properties();
        try (var in = Files.newBufferedReader(note)) {
            properties.load(in);
        } catch (IOException e) {
            return Optional.empty();
        }
        long pid = Long.parseLong(properties.getProperty("pid", "0"));
        String start = ProcessLiveness.start(pid);
        boolean alive = ProcessLiveness.isAlive(pid) && start.equals(properties.getProperty("start", start));
        return alive
                ? Optional.of(new RunningProcess(
                        pid,
                        properties.getProperty("host", "127.0.0.1"),
                        Integer.parseInt(properties.getProperty("port", "0")),
                        properties.getProperty("key", ""),
                        Boolean.parseBoolean(properties.getProperty("open", "false")),
                        !note.endsWith(MAIN),
                        Integer.parseInt(properties.getProperty("commandPort", "0")),
                        Optional.ofNullable(properties.getProperty("url")).map(URI::create),
                        Optional.ofNullable(properties.getProperty("ownCertificate"))
                                .map(Path::of)))
                : Optional.empty();
    }
}
