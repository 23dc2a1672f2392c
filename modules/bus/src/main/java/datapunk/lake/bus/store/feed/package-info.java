/** The change feed, for modules that keep an index outside the database. */
@NullMarked
package datapunk.lake.bus.store.feed;

import org.jspecify.annotations.NullMarked;
