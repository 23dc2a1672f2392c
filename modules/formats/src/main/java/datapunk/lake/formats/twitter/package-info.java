/** Reads the archives of X, formerly Twitter. */
@NullMarked
package datapunk.lake.formats.twitter;

import org.jspecify.annotations.NullMarked;
