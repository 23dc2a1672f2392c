/** Alert rules and their notifications. */
@NullMarked
package datapunk.lake.alerts;

import org.jspecify.annotations.NullMarked;
