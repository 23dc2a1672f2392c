package datapunk.lake.edge;

/**
 * What a limit says about one request.
 *
 * @param limit the name of its setting, after {@code lake.limit.}
 * @param remaining requests that may follow at once
 * @param resetSeconds until all that was used has come back; if the request is refused, until the next may come
 */
public record Allowance(String limit, Rate rate, boolean granted, long remaining, long resetSeconds) {}
