import type { Photo } from '../api/photos'
import { correct } from '../state/corrections.svelte'
import { w } from '../words'

export const areFavourites = (photos: Photo[]): boolean => photos.every(({ favourite }) => favourite)

/** The key is not F, because G followed by F opens the gallery. */
export const isFavouriteKey = (e: KeyboardEvent): boolean => e.key === '.' && !e.repeat && !e.ctrlKey && !e.metaKey

/** Marks photos as favourites, or unmarks them if all are marked. Returns whether it worked. */
export function toggleFavourites(photos: Photo[]): Promise<boolean> {
  const kind = areFavourites(photos) ? 'unmark-favourite' : 'mark-favourite'
  return correct([{ kind, photos: photos.map(({ id }) => id) }], w.photos.filed[kind](photos.length))
}

/** Returns whether it worked. */
export const removeFromAlbum = (album: string, photos: Photo[]): Promise<boolean> =>
  correct([{ kind: 'remove-from-album', album, photos: photos.map(({ id }) => id) }], w.photos.filed['remove-from-album'](photos.length))
