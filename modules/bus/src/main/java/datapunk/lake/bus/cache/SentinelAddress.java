package datapunk.lake.bus.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of {@code redis+sentinel://:password@host1:26379,host2:26379/master/0}.
 *
 * @param urls a plain Redis URL for each sentinel, with the credentials, database number and options
 * @param master the name under which the sentinels monitor the servers
 */
record SentinelAddress(List<String> urls, String master) {
    private static final int DEFAULT_PORT = 26_379;
    private static final int MAX_PORT = 65_535;
    private static final Pattern URL = Pattern.compile("(?<scheme>rediss?)\\+sentinel://(?<credentials>[^@/?#]*@|)"
            + "(?<hosts>[^@/?#]+)/(?<master>[\\w.-]+)(?<rest>(?:/\\d{1,5})?(?:\\?[^@]*)?)");
    private static final Pattern HOST =
            Pattern.compile("(?<name>[A-Za-z\\d][A-Za-z\\d.-]*|\\[[\\p{XDigit}:.]+])(?::(?<port>[1-9]\\d{0,4}))?");

    /**
     * Reads the URL; empty if it has another scheme.
     *
     * @throws IllegalArgumentException when it is malformed; the message never contains the password
     */
    static Optional<SentinelAddress> parse(String url) {
        if (!url.startsWith("redis+sentinel:") && !url.startsWith("rediss+sentinel:")) {
            return Optional.empty();
        }
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw new IllegalArgumentException("For Redis Sentinel, lake.redis.url must look like"
                    + " redis+sentinel://:password@host1:26379,host2:26379/master-name."
                    + " Percent-encode special characters in the password");
        }
        var urls = new ArrayList<String>();
        for (String host : parts.group("hosts").split(",", -1)) {
            urls.add(parts.group("scheme") + "://" + parts.group("credentials") + withPort(host, urls.size() + 1)
                    + parts.group("rest"));
        }
        return Optional.of(new SentinelAddress(List.copyOf(urls), parts.group("master")));
    }

    /** The error gives the position and not the text, which is the password if the {@code @} is missing. */
    private static String withPort(String host, int position) {
        Matcher parts = HOST.matcher(host);
        if (parts.matches()) {
            int port = parts.group("port") == null ? DEFAULT_PORT : Integer.parseInt(parts.group("port"));
            if (port <= MAX_PORT) {
                return parts.group("name") + ":" + port;
            }
        }
        throw new IllegalArgumentException("Sentinel " + position + " in lake.redis.url is invalid. Use a host name or"
                + " IP address with an optional port from 1 to 65535, and separate sentinels with commas");
    }

    @Override
    public String toString() {
        return urls.size() + " sentinels of " + master;
    }
}
