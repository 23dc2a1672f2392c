/** The menus and tabs. */
export const navigation = {
  entries: { today: 'Today', life: 'Life', map: 'Map', travel: 'Travel', photos: 'Photos', people: 'People', library: 'Library' },
  groups: { general: 'General', history: 'History', connections: 'Connections', sharing: 'Sharing', data: 'Your data', backup: 'Backup', account: 'Account' },
  accountMenu: 'Account menu',
  signedInAs: 'Signed in as',
  export: 'Export data',
  invite: 'Invite someone',
  administration: 'Administration',
}
