/** Searches text that comes from outside. */
@NullMarked
package datapunk.lake.model.text;

import org.jspecify.annotations.NullMarked;
