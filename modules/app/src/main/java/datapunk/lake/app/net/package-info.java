/** How the process finds other servers by name. */
@NullMarked
package datapunk.lake.app.net;

import org.jspecify.annotations.NullMarked;
