package datapunk.lake.app.config;

import datapunk.lake.edge.outbound.Authorities;
import datapunk.lake.web.oidc.OidcConfig;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the settings for OpenID Connect. */
final class OidcSettings {
    private OidcSettings() {}

    static Optional<OidcConfig> read(Settings s, Path data) {
        LiveConfig.needs(s, Setting.OIDC_ISSUER, Setting.OIDC_CLIENT_ID);
        Stream.of(Setting.OIDC_CLIENT_ID, Setting.OIDC_CLIENT_SECRET, Setting.OIDC_CA)
                .forEach(given -> LiveConfig.needs(s, given, Setting.OIDC_ISSUER));
        try {
            return s.text(Setting.OIDC_ISSUER)
                    .map(issuer -> new OidcConfig(
                            issuer,
                            s.text(Setting.OIDC_CLIENT_ID).orElseThrow(),
                            s.text(Setting.OIDC_CLIENT_SECRET),
                            s.text(Setting.OIDC_NAME).orElse(Setting.OIDC_NAME.defaultValue()),
                            s.path(Setting.OIDC_CA, data).map(file -> Authorities.withFile("lake.oidc.ca", file))));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(String.valueOf(e.getMessage()));
        }
    }
}
