/** Sets up monitoring and alerts for this installation. */
@NullMarked
package datapunk.lake.app.monitoring;

import org.jspecify.annotations.NullMarked;
