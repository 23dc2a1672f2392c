package datapunk.lake.connections.oauth;

/** Where the tokens of a connection are kept. Its methods block. */
public interface TokenStore {
    /** Returns the latest tokens. */
    OAuthTokens read();

    /** Stores the next tokens, unless others have replaced the old ones meanwhile. */
    void replace(OAuthTokens old, OAuthTokens next);

    /** Returns a store in memory, for one thread. */
    static TokenStore hold(OAuthTokens first) {
        return new TokenStore() {
            private OAuthTokens latest = first;

            @Override
            public OAuthTokens read() {
                return latest;
            }

            @Override
            public void replace(OAuthTokens old, OAuthTokens next) {
                latest = next;
            }
        };
    }
}
