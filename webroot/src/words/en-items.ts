import { count } from './format'

/** Hiding and deleting single items. */
export const items = {
  hide: 'Hide',
  hideHint: 'Hide from all pages and searches. Settings lists what you have hidden.',
  hidden: 'Hidden. You can restore it in Settings, under Your data.',
  undo: 'Undo',
  delete: 'Delete…',
  question: (title: string) => (title ? `Delete “${title}” permanently?` : 'Delete this item permanently?'),
  effect: 'Its thumbnails and search entries are deleted too, and later imports skip it. Existing backups still contain it.',
  checking: 'Looking for the files that contain it…',
  several: {
    question: (n: number) => `Delete ${count(n)} items permanently?`,
    effect: 'Their thumbnails and search entries are deleted too, and later imports skip them. Existing backups still contain them.',
    checking: 'Looking for the files that contain them…',
  },
  contact: {
    question: (name: string) => (name ? `Delete the contact card of “${name}” permanently?` : 'Delete this contact card permanently?'),
    effect:
      'Only the contact card is deleted, with its other versions and the links that you made to it. This person’s emails, chats, appointments and photos stay, so People may still list them. Later imports skip the card. Existing backups still contain it.',
  },
  conversation: {
    kind: 'Conversation',
    hide: 'Hide conversation',
    hideHint: 'Hide all messages and calls of this conversation, with its pictures and files.',
    delete: 'Delete conversation…',
    question: (title: string) => (title ? `Delete the conversation “${title}” permanently?` : 'Delete this conversation permanently?'),
    effect: 'All its messages and calls are deleted. Later imports skip it, including newer messages. Existing backups still contain it.',
  },
  attachments: (n: number) => (n === 1 ? 'Also delete the attachment' : `Also delete the ${count(n)} attachments`),
  along: (kinds: string) => `These are deleted too: ${kinds}.`,
  copy: {
    deleted: 'This identical copy is deleted too.',
    stays: 'This identical copy stays in Documents.',
    staysAttached: (subject: string) => `This identical copy stays until you delete its email${subject && ` “${subject}”`}.`,
  },
  sharedAttachments: (n: number) =>
    n === 1 ? 'One attachment stays, because another item uses it or it may come from elsewhere.' : `${count(n)} attachments stay, because other items use them or they may come from elsewhere.`,
  chatFiles: 'Also remove their pictures and files, unless they were imported from elsewhere too',
  drop: 'Remove the uploads instead. Their other records, photos, documents and emails stay, but they can no longer be re-read.',
  confirm: 'Delete permanently',
  deleted: 'Deleted permanently.',
  title: 'Hidden and deleted',
  none: 'Nothing is hidden or deleted.',
  trash: {
    title: 'In the trash of their sources',
    label: 'In the trash of its source',
    restore: 'Restore all',
  },
  isDeleted: 'Deleted',
  restore: 'Restore',
  restored: 'Restored.',
  allow: 'Allow import',
  allowed: 'Import its file again to add it.',
  more: (n: number) => `Show more (${count(n)} left)`,
}
