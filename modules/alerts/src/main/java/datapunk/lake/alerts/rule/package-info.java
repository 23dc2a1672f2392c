/** The rules, what their checks return, and their English text. */
@NullMarked
package datapunk.lake.alerts.rule;

import org.jspecify.annotations.NullMarked;
