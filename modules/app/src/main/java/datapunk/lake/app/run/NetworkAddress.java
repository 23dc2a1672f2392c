package datapunk.lake.app.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;

/** The address under which other devices of the network find this machine. */
final class NetworkAddress {
    static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");

    /** An address that is reserved for documents. Nothing is sent to it: the system only chooses a way. */
    private static final InetSocketAddress ANYWHERE = new InetSocketAddress("192.0.2.1", 9);

    private NetworkAddress() {}

    /** The host in the URL of a server that listens on this address. */
    static String ofListener(String host) {
        if (WILDCARDS.contains(host)) {
            return ofThisMachine();
        }
        return host.equals("127.0.0.1") ? "localhost" : host.indexOf(':') >= 0 ? "[" + host + "]" : host;
    }

    /** The address, as it is written in a URL; {@code localhost} if the machine is in no network. */
    static String ofThisMachine() {
        try (var socket = new DatagramSocket()) {
            socket.connect(ANYWHERE);
            return text(socket.getLocalAddress());
        } catch (IOException | UncheckedIOException e) {
            return "localhost";
        }
    }

    static String text(InetAddress address) {
        if (address.isAnyLocalAddress() || address.isLoopbackAddress()) {
            return "localhost";
        }
        String plain = address.getHostAddress().replaceFirst("%.*", "");
        return address instanceof Inet6Address ? "[" + plain + "]" : plain;
    }
}
