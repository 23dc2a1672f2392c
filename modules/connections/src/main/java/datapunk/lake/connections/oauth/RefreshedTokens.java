package datapunk.lake.connections.oauth;

import datapunk.lake.connections.source.AccessTokens;
import java.time.Duration;
import java.time.Instant;

/** Refreshes tokens when they are needed. A new refresh token is stored before the access token that came with it is used. */
public record RefreshedTokens(MicrosoftAuthority authority, TokenStore store) implements AccessTokens {
    private static final Duration MARGIN = Duration.ofMinutes(5);

    @Override
    public String findValid() {
        OAuthTokens tokens = store.read();
        return tokens.expires().isAfter(Instant.now().plus(MARGIN)) ? tokens.access() : renew();
    }

    @Override
    public String renew() {
        OAuthTokens old = store.read();
        OAuthTokens next = authority.refresh(old);
        store.replace(old, next);
        return next.access();
    }
}
