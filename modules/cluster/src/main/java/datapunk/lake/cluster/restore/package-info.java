/** Point-in-time recovery of a cluster. */
@NullMarked
package datapunk.lake.cluster.restore;

import org.jspecify.annotations.NullMarked;
