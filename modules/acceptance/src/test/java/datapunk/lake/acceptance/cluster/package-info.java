/**
 * Replication and failover.
 *
 * <p>Tests {@code docs/operating/cluster.md}.
 */
@NullMarked
package datapunk.lake.acceptance.cluster;

import org.jspecify.annotations.NullMarked;
