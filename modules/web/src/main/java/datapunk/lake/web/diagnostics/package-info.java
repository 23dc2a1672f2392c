/** Traces of requests, and the routes for traces, the log level and profiles. */
@NullMarked
package datapunk.lake.web.diagnostics;

import org.jspecify.annotations.NullMarked;
