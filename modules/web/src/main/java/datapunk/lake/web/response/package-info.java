/** Sends large bodies at the pace of the client, and ties queries to the life of their request. */
@NullMarked
package datapunk.lake.web.response;

import org.jspecify.annotations.NullMarked;
