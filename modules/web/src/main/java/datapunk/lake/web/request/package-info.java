/** Reads the parameters and the JSON body of a request. */
@NullMarked
package datapunk.lake.web.request;

import org.jspecify.annotations.NullMarked;
