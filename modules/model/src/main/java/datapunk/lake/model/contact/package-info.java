/** What the import and the export of address books have in common. */
@NullMarked
package datapunk.lake.model.contact;

import org.jspecify.annotations.NullMarked;
