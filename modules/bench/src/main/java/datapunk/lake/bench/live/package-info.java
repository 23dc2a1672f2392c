/** Made-up phones that send to a lake over real sockets, and the check that it has all they were told it has. */
@NullMarked
package datapunk.lake.bench.live;

import org.jspecify.annotations.NullMarked;
