/** Reads and publishes the event log, and keeps how far each webhook has come in it. */
@NullMarked
package datapunk.lake.store.event;

import org.jspecify.annotations.NullMarked;
