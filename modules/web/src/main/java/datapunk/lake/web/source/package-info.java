/** The route that says what each source covers. */
@NullMarked
package datapunk.lake.web.source;

import org.jspecify.annotations.NullMarked;
