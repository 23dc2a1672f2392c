/** Stores the streets of places, and finds the appointments that took place there. */
@NullMarked
package datapunk.lake.store.place;

import org.jspecify.annotations.NullMarked;
