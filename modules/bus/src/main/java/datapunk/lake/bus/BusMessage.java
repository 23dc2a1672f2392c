package datapunk.lake.bus;

/**
 * A message between modules: a deeply immutable record, passed by reference within the process. The copy of an account
 * is too large for that, so its calls hand over a stream, which the sender must not use until the call ends.
 */
public interface BusMessage {}
