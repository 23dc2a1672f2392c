import { plural } from './format'

/** The page that visitors of a share link see. */
export const shared = {
  untitled: { day: 'A shared day', trip: 'A shared trip', live: 'Live position' },
  map: 'Map of the shared locations. Use the arrow keys to pan, and plus and minus to zoom.',
  loading: 'Loading…',
  showAll: 'Show everything',
  allDays: 'All days',
  stay: 'Stay',
  photoCount: (n: number) => plural(n, 'photo'),
  photos: 'Photos',
  photo: (when: string) => `Photo from ${when}`,
  photoFailed: 'This photo could not be loaded.',
  empty: 'There is nothing to show for this time.',
  expires: (when: string) => `This link expires on ${when}.`,
  updated: (age: string) => `Updated ${age}`,
  accuracy: (distance: string) => `Accurate to ${distance}`,
  position: 'Latest position',
  follow: 'Follow the position',
  noPosition: 'No position is available right now. This page updates automatically.',
  offline: 'The server is unavailable. What you see may be out of date.',
  retry: 'Try again',
  password: {
    title: 'This link needs a password',
    text: 'Ask the person who sent you the link.',
    label: 'Password',
    open: 'Open',
    wrong: 'Wrong password. Try again.',
    wait: (time: string) => `Too many attempts. Try again in ${time}.`,
  },
  problems: {
    missing: { title: 'This link is incomplete', text: 'The part after the # is missing. Copy the whole link, or ask for it again.' },
    unknown: { title: 'This link is not available', text: 'It has been revoked or was not copied completely. Ask the person who sent it for a new one.' },
    expired: { title: 'This link has expired', text: 'Ask the person who sent it for a new one.' },
    limited: { title: 'Too many requests', text: 'This page will try again automatically in a moment.' },
    unavailable: { title: 'The server is unavailable', text: 'Check your connection. This page will try again automatically.' },
  },
}
