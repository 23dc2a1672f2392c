package datapunk.lake.model.live;

/** What an app has to be told so that it takes its message for delivered. @param status of HTTP, 200 to 299 */
public record Reply(int status, String mediaType, String body) {}
