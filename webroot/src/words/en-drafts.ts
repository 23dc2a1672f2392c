/** Text for unsaved input, failed saves and conflicts. */
export const drafts = {
  restored: 'This draft is not saved yet.',
  kept: 'Draft kept. Open the form again to continue.',
  discard: 'Discard draft',
  storageFull: 'The browser has no room to keep this draft. Save it before you leave the page.',
  notSaved: (reason: string) => `Not saved. ${reason}`,
  changedElsewhere: 'Not saved, because this was changed elsewhere. Check the new version and try again.',
  conflict: 'Not saved, because this was changed elsewhere. Choose a version, or edit yours first.',
  theirs: 'Saved version',
  mine: 'Your version',
  empty: 'Empty',
  combine: 'Combine both',
  saveMine: 'Replace with mine',
  takeTheirs: 'Keep saved version',
  otherLink: 'Another link',
  noteFor: (day: string) => `Note for ${day}`,
  vertices: (count: number) => `Polygon with ${count} vertices`,
}
