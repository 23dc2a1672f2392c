/** Where the bytes of each item are, as rows in PostgreSQL. */
@NullMarked
package datapunk.lake.media.catalogue;

import org.jspecify.annotations.NullMarked;
