/** What all listeners of the lake share towards the network: certificate, trusted proxies, rate limits. */
@NullMarked
package datapunk.lake.edge;

import org.jspecify.annotations.NullMarked;
