/** The calls of {@code store} that export an account and import its edits. */
@NullMarked
package datapunk.lake.bus.store.export;

import org.jspecify.annotations.NullMarked;
