/** The routes with which an account sets up and manages its second factor. */
@NullMarked
package datapunk.lake.web.secondfactor;

import org.jspecify.annotations.NullMarked;
