package datapunk.lake.connections.source;

/** Provides the access tokens of an account that signs in with OAuth. Its methods block, and fail with a {@link SyncFailure}. */
public interface AccessTokens {
    /** Returns a token that is valid for some minutes. */
    String findValid();

    /** Returns a new token, because the server has refused the last one. */
    String renew();
}
