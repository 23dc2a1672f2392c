package datapunk.lake.web.devices;

import java.net.URI;
import java.util.Optional;

/**
 * Where a phone finds the lake.
 *
 * @param url without a slash at its end
 * @param broker the MQTT broker of the lake, if it is on
 */
public record PhoneAddress(URI url, Reach reach, Optional<Broker> broker) {
    /** That of a lake which listens only to its own machine. */
    public static PhoneAddress onlyHere(int port) {
        return new PhoneAddress(URI.create("http://localhost:" + port), Reach.MACHINE, Optional.empty());
    }

    /** From where the address works. */
    public enum Reach {
        /** From wherever the person has arranged it: it is their {@code lake.url} or the name in their certificate. */
        CONFIGURED,
        /** From the network of this machine. */
        NETWORK,
        /** From this machine only, so from no phone. */
        MACHINE
    }

    /** The TCP port of the broker, and whether it speaks TLS. */
    public record Broker(int port, boolean tls) {}

    /** The URL for other shards. They cannot use plain HTTP on the network, but those on this machine can use loopback. */
    public String forShards() {
        return (reach == Reach.NETWORK && url.getScheme().equals("http")
                        ? onlyHere(url.getPort()).url()
                        : url)
                .toString();
    }
}
