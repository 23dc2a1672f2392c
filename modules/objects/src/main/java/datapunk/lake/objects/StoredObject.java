package datapunk.lake.objects;

/**
 * An object in a store.
 *
 * @param key relative to the store
 * @param modified UTC milliseconds; a bucket reports whole seconds
 */
public record StoredObject(String key, long bytes, long modified) {}
