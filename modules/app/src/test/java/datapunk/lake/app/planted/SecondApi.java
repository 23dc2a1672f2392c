package datapunk.lake.app.planted;

/** Forms a cycle with {@link FirstApi} through its message. */
interface SecondApi {
    record Message(FirstApi.Message other) {}
}
