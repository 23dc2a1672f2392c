/** Writes records as the JSON of the API. */
@NullMarked
package datapunk.lake.bus.json;

import org.jspecify.annotations.NullMarked;
