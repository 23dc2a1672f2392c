/** TLS options that the clients of other servers share. */
@NullMarked
package datapunk.lake.bus.tls;

import org.jspecify.annotations.NullMarked;
