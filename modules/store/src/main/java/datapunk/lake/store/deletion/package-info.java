/** Which files and which time zone a deletion concerns. */
@NullMarked
package datapunk.lake.store.deletion;

import org.jspecify.annotations.NullMarked;
