import { plural } from './format'

export const family = {
  map: 'Map of the members who share their position. Use the arrow keys to pan, and plus and minus to zoom.',
  teaser: 'Share your current position with the members of this lake',
  intro: 'See where the other members of this lake are now. Only those who share their own position see the others.',
  count: (n: number) => `${plural(n, 'member')} sharing`,
  showAll: 'Show everyone',
  whatTitle: 'What you would share',
  sharing: 'You are sharing',
  what: 'Every member of this lake who also shares sees your name, your current position, its time and accuracy, and your battery level. Your history is never shared. You can stop at any time.',
  device: 'Device to share',
  newest: 'My device with the newest position',
  noDevice: 'You have no device that sends its location, so there is no position to share yet.',
  start: 'Share my position',
  stop: 'Stop sharing',
  ownTracks: 'While you share, OwnTracks also shows the family on those of your own devices that have Friends turned on.',
  alone: 'Nobody else is sharing. Other members appear here once they opt in on this page.',
  invite: 'Invite a member',
  you: '(you)',
  stale: 'Out of date',
  noPosition: 'No position yet',
  hidden: 'Positions are hidden until the server confirms them again.',
}
