/** Generates secrets, certificates and the configuration of each host. */
@NullMarked
package datapunk.lake.cluster.setup;

import org.jspecify.annotations.NullMarked;
