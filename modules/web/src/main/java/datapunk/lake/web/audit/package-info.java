/** Records requests in the audit log, and serves it. */
@NullMarked
package datapunk.lake.web.audit;

import org.jspecify.annotations.NullMarked;
