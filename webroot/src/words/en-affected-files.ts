import { count } from './format'

/** What a deletion does with the files that contain the deleted data. */
export const affectedFiles = {
  actions: {
    remove: 'This upload is removed. Any other records stay in the lake, with their photos, videos, documents and emails.',
    rewrite: 'This upload is rewritten without the deleted data. The rest of it stays.',
    keep: 'This upload is kept as it is, and still contains the deleted data.',
    'keep-folder': 'This uploaded folder is kept as it is, and still contains the deleted data.',
    external: 'Your own file still contains the deleted data. The lake never modifies it.',
  },
  lost: 'Whatever was not imported from it is lost.',
  notImported: { unread: 'Unread or partly read files', skipped: 'Partly imported files', rejected: 'Rejected records' } as Record<string, string>,
  converted: (names: string, more: number) =>
    `Only the remaining records are kept of ${names}${more ? ` and ${count(more)} more` : ''}. The original format is lost, and so is whatever the lake has not read there.`,
  own: (path: string) => `Your own file is never modified: ${path}`,
}
