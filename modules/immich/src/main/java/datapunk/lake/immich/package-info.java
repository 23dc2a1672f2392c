/** Syncs the photos of an Immich server, and proxies their files. */
@NullMarked
package datapunk.lake.immich;

import org.jspecify.annotations.NullMarked;
