/** TLS options that the clients of PostgreSQL, Redis and the cluster services share. */
@NullMarked
package datapunk.lake.bus.tls;

import org.jspecify.annotations.NullMarked;
