/** Authenticated connections to the services of a cluster. */
@NullMarked
package datapunk.lake.cluster.client;

import org.jspecify.annotations.NullMarked;
