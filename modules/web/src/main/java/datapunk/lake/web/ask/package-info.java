/** The routes for questions to a language model, and for its settings. */
@NullMarked
package datapunk.lake.web.ask;

import org.jspecify.annotations.NullMarked;
