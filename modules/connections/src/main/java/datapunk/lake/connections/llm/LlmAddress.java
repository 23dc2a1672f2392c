package datapunk.lake.connections.llm;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.LlmApi.Location;
import datapunk.lake.edge.outbound.OutboundAddresses;
import datapunk.lake.edge.outbound.PrivateNetwork;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks the address of a model, and tells from its spelling where it is. No name is looked up. */
final class LlmAddress {
    private static final int MAX_LENGTH = 500;

    /** A name without a dot, and the endings of home networks, Docker and Tailscale. */
    private static final Pattern PRIVATE_NAME =
            Pattern.compile("[^.]+|.+\\.(local|lan|home|internal|home\\.arpa|fritz\\.box|ts\\.net)");

    private LlmAddress() {}

    /** Returns the address without a final slash or {@code /chat/completions}; fault {@code llm-invalid}. */
    static URI parse(String text) {
        URI url = readSyntax(text.strip().replaceFirst("(/chat/completions)?/?$", ""));
        if (url.getRawUserInfo() != null || url.getRawQuery() != null || url.getRawFragment() != null) {
            throw refuse("Every account can see the address, so it cannot have a user, a password or a query."
                    + " Enter a key in its own field.");
        }
        if (findLiteral(url)
                .filter(address -> !OutboundAddresses.allows(address, true))
                .isPresent()) {
            throw refuse("The lake does not connect to this address. For its own computer, use localhost.");
        }
        if (url.getScheme().equals("http") && locate(url) == Location.INTERNET) {
            throw refuse("Your data would cross the internet unencrypted. Use https, or the IP address of a server in"
                    + " your own network.");
        }
        return url;
    }

    static Location locate(URI url) {
        String host = url.getHost().toLowerCase(Locale.ROOT);
        Optional<InetAddress> literal = findLiteral(url);
        if (literal.map(InetAddress::isLoopbackAddress).orElse(host.equals("localhost"))) {
            return Location.MACHINE;
        }
        return literal.map(PrivateNetwork::contains)
                        .orElse(PRIVATE_NAME.matcher(host).matches())
                ? Location.NETWORK
                : Location.INTERNET;
    }

    private static URI readSyntax(String text) {
        String usage =
                "The address must be like http://localhost:11434/v1, with at most " + MAX_LENGTH + " characters.";
        try {
            var url = new URI(text);
            if (text.length() > MAX_LENGTH
                    || !text.matches("https?://\\p{Graph}+")
                    || url.getHost() == null
                    || url.getPort() == 0
                    || url.getPort() > 65_535) {
                throw refuse(usage);
            }
            return url;
        } catch (URISyntaxException _) {
            throw refuse(usage);
        }
    }

    private static Optional<InetAddress> findLiteral(URI url) {
        try {
            return Optional.of(InetAddress.ofLiteral(url.getHost()));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    static FaultException refuse(String detail) {
        return Fault.user("llm-invalid", detail).exception();
    }
}
