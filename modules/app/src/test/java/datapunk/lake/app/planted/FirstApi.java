package datapunk.lake.app.planted;

/** Forms a cycle with {@link SecondApi} through its message. */
interface FirstApi {
    record Message(SecondApi.Message other) {}
}
