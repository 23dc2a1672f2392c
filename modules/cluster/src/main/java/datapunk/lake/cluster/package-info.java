/** Configures, observes and manages a highly available cluster. */
@NullMarked
package datapunk.lake.cluster;

import org.jspecify.annotations.NullMarked;
