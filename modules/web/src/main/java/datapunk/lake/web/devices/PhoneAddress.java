package datapunk.lake.web.devices;

import java.net.URI;
import java.util.Optional;

/**
 * Where a phone finds the lake.
 *
 * @param url for apps, without a slash at its end
 * @param pages the same for browsers, which unlike apps can accept a certificate that the lake has made
 * @param broker the MQTT broker of the lake, if it is on
 */
public record PhoneAddress(URI url, URI pages, Reach reach, Optional<Broker> broker) {
    /** One address for apps and browsers. */
    public PhoneAddress(URI url, Reach reach, Optional<Broker> broker) {
        this(url, url, reach, broker);
    }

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
                        : pages)
                .toString();
    }
}
