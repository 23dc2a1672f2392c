/** The command that shows the audit log. */
@NullMarked
package datapunk.lake.app.cli.audit;

import org.jspecify.annotations.NullMarked;
