import { count } from '../logic/format'

/** Hiding and deleting single items. */
export const items = {
  hide: 'Hide',
  hideHint: 'Hide from all pages and searches. Settings lists what you have hidden.',
  hidden: 'Hidden. You can restore it in Settings.',
  undo: 'Undo',
  delete: 'Delete…',
  question: (title: string) => (title ? `Delete “${title}” permanently?` : 'Delete this item permanently?'),
  effect: 'Its thumbnails and search entries are deleted too, and later imports skip it. Existing backups still contain it.',
  checking: 'Looking for the files that contain it…',
  files: {
    remove: 'This upload is removed.',
    keep: 'This upload is kept and still contains it.',
    'keep-folder': 'This uploaded folder is kept and still contains it.',
    external: 'Your own file still contains it. The lake never modifies it.',
  },
  several: {
    question: (n: number) => `Delete ${count(n)} items permanently?`,
    effect: 'Their thumbnails and search entries are deleted too, and later imports skip them. Existing backups still contain them.',
    checking: 'Looking for the files that contain them…',
    files: {
      remove: 'This upload is removed.',
      keep: 'This upload is kept and still contains some of them.',
      'keep-folder': 'This uploaded folder is kept and still contains some of them.',
      external: 'Your own file still contains some of them. The lake never modifies it.',
    },
  },
  drop: 'Also remove the uploads. Their other records, photos and emails stay, but they can no longer be re-read.',
  confirm: 'Delete permanently',
  deleted: 'Deleted permanently.',
  title: 'Hidden and deleted',
  none: 'Nothing is hidden or deleted.',
  isDeleted: 'Deleted',
  restore: 'Restore',
  restored: 'Restored.',
  allow: 'Allow import',
  allowed: 'Import its file again to add it.',
  more: (n: number) => `Show more (${count(n)} left)`,
}
