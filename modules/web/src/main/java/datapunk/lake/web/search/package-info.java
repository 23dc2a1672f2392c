/** The search routes, which translate between HTTP and the search module's calls. */
@NullMarked
package datapunk.lake.web.search;

import org.jspecify.annotations.NullMarked;
