/** Reads the chats and posts in the downloads of Facebook, Messenger and Instagram. */
@NullMarked
package datapunk.lake.formats.meta;

import org.jspecify.annotations.NullMarked;
