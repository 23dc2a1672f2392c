/** The sources of an account: what they cover, and when they need a new export. */
@NullMarked
package datapunk.lake.bus.store.source;

import org.jspecify.annotations.NullMarked;
