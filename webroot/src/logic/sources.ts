import { w } from '../words'
import { words } from '../words/format'

/** Sources that are called the same in all languages. */
const BRANDS: Record<string, string> = {
  'google.chrome': 'Chrome', 'google.chrome.tabs': 'Chrome', 'google.fit': 'Google Fit', 'google.fit.quarter-hour': 'Google Fit', 'google.keep': 'Google Keep',
  'google.pay': 'Google Pay', 'google.places': 'Google Maps', 'google.play': 'Google Play', 'google.tasks': 'Google Tasks',
  'google.youtube': 'YouTube', 'google.youtube.comments': 'YouTube', 'apple.health': 'Apple Health', 'samsung.health': 'Samsung Health', 'samsung.health.series': 'Samsung Health',
  amazon: 'Amazon', wallet: 'Wallet', dawarich: 'Dawarich', evernote: 'Evernote', outlook: 'Outlook', 'google.chat': 'Google Chat', 'google.voice': 'Google Voice',
  homeassistant: 'Home Assistant', overland: 'Overland', owntracks: 'OwnTracks', paypal: 'PayPal', polarsteps: 'Polarsteps', revolut: 'Revolut', strava: 'Strava', swarm: 'Swarm',
  imessage: 'iMessage', instagram: 'Instagram', messenger: 'Messenger', sms: 'SMS', telegram: 'Telegram', whatsapp: 'WhatsApp',
  spotify: 'Spotify', 'spotify.account': 'Spotify', lastfm: 'Last.fm', 'lastfm.minutes': 'Last.fm', listenbrainz: 'ListenBrainz', netflix: 'Netflix', 'netflix.history': 'Netflix',
  x: 'X (Twitter)', 'x.likes': 'X (Twitter)', 'x.messages': 'X', facebook: 'Facebook', firefox: 'Firefox', safari: 'Safari', fitbit: 'Fitbit',
  'fitbit.csv': 'Fitbit', 'fitbit.day': 'Fitbit', 'fitbit.local': 'Fitbit', 'fitbit.converted': 'Fitbit',
}

let liveNames = new Map<string, string>()

/** Tells what the devices that send live are called now. */
export function nameLiveSources(devices: { feed: string; name: string }[]): void {
  liveNames = new Map(devices.map((d) => [d.feed, d.name]))
}

/** The name of the device behind a live source. Of one that was removed, its id is left. */
export const liveName = (source: string): string | undefined => (source.startsWith('live.') ? (liveNames.get(source) ?? words(source.replace('live.', ''))) : undefined)

/** What people call a source, by the name that /api/sources gives it. */
export const sourceName = (source: string): string =>
  liveName(source) ?? (/^google\.(records|semantic|timeline)/.test(source) ? w.sources['google.timeline'] : w.sources[source.startsWith('mail.') ? 'mail' : source]) ?? BRANDS[source] ?? words(source)
