package datapunk.lake.web;

import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.model.Owner;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.web.oidc.OidcConfig;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Configuration of the web module.
 *
 * @param host address to listen on; only a loopback address may be combined with {@code open}
 * @param port TCP port, 0 for any free one
 * @param open whether everyone who can reach the port is treated as the owner
 * @param edge how other machines reach the lake
 * @param localKey random secret, new at every start: the token of the owner on this machine; at least 32 characters
 * @param uploads folder of uploaded files, created when absent
 * @param maps folder of street maps, created when absent
 * @param uploadLimit largest upload, bytes
 * @param uploadQuota bytes of uploads that each member may keep; 0 for no limit
 * @param keepOriginals whether uploaded files stay after their import, unless the import says otherwise
 * @param sample creates the sample archive if necessary, which blocks, and returns its path
 * @param version version of the lake, as shown to people
 * @param oidc the OpenID Connect provider, if there is one; an open lake has none
 */
public record WebConfig(
        String host,
        int port,
        boolean open,
        EdgeConfig edge,
        String localKey,
        Path uploads,
        Path maps,
        long uploadLimit,
        long uploadQuota,
        boolean keepOriginals,
        Optional<Supplier<Path>> sample,
        String version,
        Optional<OidcConfig> oidc) {

    /** The account of everyone who shows the local key, and of everyone when the lake is open. */
    public static final Owner OWNER = Owner.ADMINISTRATOR;

    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1", "[::1]");

    public WebConfig {
        require(!host.isBlank(), "lake.host must be an address to listen on, such as 127.0.0.1.");
        require(port >= 0 && port <= 65_535, "lake.port must be between 0 and 65535, not " + port + ".");
        require(
                !open || LOOPBACK.contains(host),
                "An open lake (lake.open, --open or the demo) has no authentication, so lake.host must be"
                        + " 127.0.0.1, ::1 or localhost, not " + host + ". Change lake.host, or start with "
                        + CommandName.with("up") + ", without lake.open, and sign in.");
        require(
                !open
                        || (edge.proxies().isEmpty()
                                && edge.url().stream().map(URI::getHost).allMatch(LOOPBACK::contains)),
                "An open lake (lake.open, --open or the demo) has no authentication and cannot be used with"
                        + " lake.url or lake.proxies. Remove those settings, or start with " + CommandName.with("up")
                        + " and sign in.");
        require(localKey.length() >= 32, "The local key must have at least 32 characters.");
        require(uploadLimit > 0, "lake.upload.bytes must be greater than 0, not " + uploadLimit + ".");
        uploads = uploads.toAbsolutePath().normalize();
        maps = maps.toAbsolutePath().normalize();
        oidc = oidc.filter(_ -> !open);
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** Everything but the local key. */
    @Override
    public String toString() {
        return "WebConfig[host=%s, port=%d, open=%s, uploads=%s, maps=%s, uploadLimit=%d, keepOriginals=%s, version=%s]"
                .formatted(host, port, open, uploads, maps, uploadLimit, keepOriginals, version);
    }
}
