/** What the server reads from its own OpenAPI document. */
@NullMarked
package datapunk.lake.web.openapi;

import org.jspecify.annotations.NullMarked;
