package datapunk.lake.mqtt.client;

import datapunk.lake.mqtt.topic.TopicFilter;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The broker to which the lake connects.
 *
 * @param url {@code mqtt://} or {@code mqtts://}, perhaps with user and password
 * @param id by which the broker knows the session of this lake
 * @param topics what is taken in
 * @param authority PEM file of who has signed the certificate of the broker, if Java does not know them
 */
public record ClientConfig(URI url, String id, List<TopicFilter> topics, Optional<Path> authority) {
    private static final int PORT = 1883;
    private static final int TLS_PORT = 8883;
    private static final int HIGHEST_PORT = 65_535;

    /** Reads the settings {@code lake.mqtt.client.*}. @throws IllegalArgumentException with a sentence for people */
    public static ClientConfig parse(String url, String id, String topics, Optional<Path> authority) {
        List<TopicFilter> filters = Arrays.stream(topics.split(","))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .map(text -> TopicFilter.parse(text)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "lake.mqtt.client.topics must list topics such as owntracks/#, not \"" + text + "\".")))
                .toList();
        var config = new ClientConfig(parseUrl(url), id, filters, authority);
        if (authority.isPresent() && !config.tls()) {
            throw new IllegalArgumentException(
                    "lake.mqtt.client.ca requires a lake.mqtt.client.url that starts with mqtts://.");
        }
        return config;
    }

    private static URI parseUrl(String text) {
        var wrong = new IllegalArgumentException(
                "lake.mqtt.client.url must look like mqtt://user:password@host:1883, or mqtts:// for TLS. In"
                        + " the password, encode @ as %40, / as %2F, # as %23 and % as %25.");
        try {
            URI url = new URI(text).parseServerAuthority();
            if (!text.matches("mqtts?://[^/?#]+/?") || url.getPort() > HIGHEST_PORT) {
                throw wrong;
            }
            return url;
        } catch (URISyntaxException quotesThePassword) {
            throw wrong;
        }
    }

    boolean tls() {
        return url.getScheme().equals("mqtts");
    }

    int port() {
        return url.getPort() >= 0 ? url.getPort() : tls() ? TLS_PORT : PORT;
    }

    /** User and password, as far as they are given. */
    List<String> credentials() {
        return url.getUserInfo() == null ? List.of() : List.of(url.getUserInfo().split(":", 2));
    }

    /** Host and port, without the password. */
    @Override
    public String toString() {
        return url.getHost() + ":" + port();
    }
}
