package datapunk.lake.model;

/**
 * An account of the lake. All data belongs to exactly one account.
 *
 * @param shard the account's {@code shard_key}: first column of the key of every large table
 */
public record Owner(int shard) {
    /** The first account, which runs the lake. */
    public static final Owner ADMINISTRATOR = new Owner(1);
}
