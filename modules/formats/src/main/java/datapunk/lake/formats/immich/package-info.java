/** The assets of an Immich server. */
@NullMarked
package datapunk.lake.formats.immich;

import org.jspecify.annotations.NullMarked;
