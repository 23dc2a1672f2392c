import type { Schemas } from '../schema'
import { bytes, count, date, dateTime, percentText, plural } from './format'

/** The facts of an alert. Which are present depends on its rule; see docs/operating/alerts.md. */
export interface AlertFacts {
  host: string
  folder: 'data' | 'database' | 'backup' | 'archive'
  percent: number
  free_mb: number
  hours_left?: number
  waiting_mb?: number
  files: number
  device: string
  name: string
  last?: string
  started: string
  rejected: number
  total: number
  consumer: string
  standby: string
  lag_mb: number
  shard: string
  member?: string
  due: string
  names: string
  sources?: string
}

interface RuleWords {
  name: string
  /** What the threshold means. */
  when: string
  title: (facts: AlertFacts) => string
  detail: (facts: AlertFacts) => string
  advice: string
}

const CONSUMERS: Record<string, string> = { map: 'The map is', timeline: 'The timeline is', rollups: 'The charts are', photos: 'The gallery is', chats: 'The chat index is' }

const validity = (hours: number) => (hours < 48 ? `less than ${plural(hours + 1, 'hour')}` : `${count(Math.floor(hours / 24))} more days`)

const rules: Record<Schemas['AlertRuleName'], RuleWords> = {
  'database-down': {
    name: 'Database down',
    when: 'The database has been unreachable for this long.',
    title: (f) => `The database is unreachable from ${f.host}`,
    detail: () => 'The lake cannot read or store data. Imports wait, and devices get errors.',
    advice: 'Check PostgreSQL, its disk and the network.',
  },
  'quorum-lost': {
    name: 'Quorum lost',
    when: 'No synchronous standby has confirmed writes for this long.',
    title: () => 'The database has lost its quorum',
    detail: () => 'No synchronous standby confirms writes, so they are refused. Reads still work.',
    advice: 'Start or reconnect a standby.',
  },
  'disk-filling': {
    name: 'Disk filling',
    when: 'A disk that the lake uses is at least this full.',
    title: (f) => `The disk of the ${f.folder} folder on ${f.host} is ${percentText(f.percent)} full`,
    detail: (f) => `${bytes(f.free_mb * 1e6)} is free. Imports and backups stop when it is full.`,
    advice: 'Free up space, or move the folder to a larger disk.',
  },
  'backup-overdue': {
    name: 'Backup overdue',
    when: 'Data has changed, and the nightly backup is this late.',
    title: () => 'The nightly backup is overdue',
    detail: (f) => (f.last ? `The latest backup is from ${dateTime(f.last)}.` : 'There is no backup.'),
    advice: 'Check that its disk or bucket is available and has space.',
  },
  'backup-incomplete': {
    name: 'Backup incomplete',
    when: 'The latest backup has lacked files for this long.',
    title: () => 'The latest backup is incomplete',
    detail: (f) => `It lacks ${plural(f.files, 'file')} that could not be read.`,
    advice: 'Connect their disk, or leave their folder out of backups.',
  },
  'backup-unverified': {
    name: 'Backup verification failed',
    when: 'The last verification of a backup failed this long ago.',
    title: () => 'A backup could not be verified',
    detail: () => 'It may be damaged, so a restore could fail.',
    advice: 'Make a new backup and verify it.',
  },
  'backup-key-unconfirmed': {
    name: 'Recovery key unconfirmed',
    when: 'Backups have needed the recovery key for this long, and it is not confirmed.',
    title: () => 'The recovery key is not confirmed',
    detail: () => 'Without a copy of it, encrypted backups cannot be restored.',
    advice: 'Save the key somewhere other than the server, and confirm it.',
  },
  'backup-single': {
    name: 'No second place',
    when: 'The lake has had data for this long, and no backup in a second place.',
    title: () => 'Your data is on one disk only',
    detail: () => 'If that disk fails, the data and its backups are lost.',
    advice: 'Choose another disk or a bucket, or decline a second place.',
  },
  'archive-failing': {
    name: 'Archive failing',
    when: 'Archiving has been stuck for this long, or base backups have stopped.',
    title: (f) => (f.waiting_mb === undefined ? 'Base backups are failing' : 'Archiving is failing'),
    detail: (f) => (f.waiting_mb === undefined ? 'The archive has no base backup from the last two days.' : `${bytes(f.waiting_mb * 1e6)} of changes are waiting, and will fill the database’s disk.`),
    advice: 'Check that the archive is available and has space.',
  },
  'certificate-expiring': {
    name: 'Certificate expiring',
    when: 'The TLS certificate expires within this time, and is in the last fifth of its validity.',
    title: (f) => `The TLS certificate of ${f.host} ${f.hours_left === undefined ? 'has expired' : 'expires soon'}`,
    detail: (f) => (f.hours_left === undefined ? 'Browsers and devices cannot connect.' : `It is valid for ${validity(f.hours_left)}. After that, browsers and devices cannot connect.`),
    advice: 'Renew the file in lake.tls.certificate. The lake loads it without a restart.',
  },
  'device-silent': {
    name: 'Device silent',
    when: 'A device that sends regularly has sent nothing for this long, and for twice its usual silence.',
    title: (f) => `${f.name} has stopped sending`,
    detail: (f) => `Its last message arrived on ${dateTime(f.last ?? 0)}.`,
    advice: 'Open its app, and check the connection, the location permission and battery saving. If you no longer use it, revoke its key.',
  },
  'live-rejects': {
    name: 'Live data rejected',
    when: 'At least this share of a device’s records of one day was rejected.',
    title: (f) => `Many records from ${f.name} are rejected`,
    detail: (f) => `${count(f.rejected)} of ${count(f.total)} records of one day were rejected.`,
    advice: 'Check the device’s clock and settings.',
  },
  'import-failed': {
    name: 'Import failed',
    when: 'An import failed within this time, and was neither repeated nor undone.',
    title: () => 'An import has failed',
    detail: (f) => `It started on ${dateTime(f.started)}.`,
    advice: 'Import the files again, or undo the import.',
  },
  'import-stuck': {
    name: 'Import stuck',
    when: 'No running import has made progress for this long.',
    title: () => 'An import is stuck',
    detail: (f) => `It started on ${dateTime(f.started)}, and is making no progress.`,
    advice: 'Check the free disk space, and that its files are readable.',
  },
  'import-rejects': {
    name: 'Imported records rejected',
    when: 'At least this share of an import’s records was rejected.',
    title: () => 'An import rejected many records',
    detail: (f) => `The import of ${dateTime(f.started)} rejected ${count(f.rejected)} of ${count(f.total)} records.`,
    advice: 'Re-read it with other read options, or undo it.',
  },
  'consumer-lagging': {
    name: 'Derived data out of date',
    when: 'The map, timeline or charts are this far behind the data.',
    title: (f) => `${CONSUMERS[f.consumer] ?? `${f.consumer} is`} out of date`,
    detail: () => 'Recent data is stored, but has not been processed.',
    advice: 'Look for event=consumer-failed in the log, and restart the lake.',
  },
  'replica-lagging': {
    name: 'Standby lagging',
    when: 'A standby has been this far behind for 5 minutes.',
    title: (f) => `Standby ${f.standby} is lagging`,
    detail: (f) => `It is ${bytes(f.lag_mb * 1e6)} behind the primary.`,
    advice: 'Check its disk, load and network.',
  },
  'replica-down': {
    name: 'Standby down',
    when: 'A cluster host has not been replicating for this long.',
    title: (f) => `Host ${f.standby} is not replicating`,
    detail: () => 'The cluster has one copy of the data fewer.',
    advice: 'Start or reconnect the host.',
  },
  'connection-failing': {
    name: 'Connection failing',
    when: 'A connection has been failing for this long, or needs its password again.',
    title: (f) => (f.member ? `A connection of ${f.member} is failing` : `The connection ${f.name} is failing`),
    detail: () => 'New emails, appointments or contacts may be missing.',
    advice: 'Its account sees the cause in Settings, under Connections.',
  },
  'export-due': {
    name: 'Export due',
    when: 'A new export of a source has been due for this long.',
    title: (f) => (f.total === 1 ? `A new export of ${f.names} is due` : `New exports of ${count(f.total)} sources are due`),
    detail: (f) => `Recent records of ${f.names} may be missing. The reminder was set for ${date(f.due)}.`,
    advice: 'Import a new export, or say on the Sources page that the source has ended.',
  },
  'shard-unreachable': {
    name: 'Shard unreachable',
    when: 'Another shard has been unreachable for this long.',
    title: (f) => `Shard ${f.shard} is unreachable`,
    detail: () => 'Its accounts cannot be used or managed from this shard.',
    advice: 'Start that lake, or check the network and its certificate.',
  },
}

/** The Alerts page. */
export const alerts = {
  title: 'Alerts',
  loading: 'Loading alerts…',
  badge: (n: number) => `${plural(n, 'alert needs', 'alerts need')} attention`,
  headline: (firing: number, muted: number): string =>
    firing ? `*${plural(firing, 'alert')}* ${firing === 1 ? 'needs' : 'need'} attention` : muted ? `*No new alerts,* ${count(muted)} muted` : '*No active alerts*',
  checked: (time: string) => `Updated at ${time}. Rules are checked every 30 seconds.`,
  check: 'Check now',
  checking: 'Checking…',
  incomplete: 'The database is unavailable, so this list may be incomplete.',
  severities: { warning: 'Warning', critical: 'Critical' },
  since: (time: string) => `since ${time}`,
  dismissed: 'Dismissed',
  silencedUntil: (time: string) => `Silenced until ${time}`,
  details: 'Show details',
  dismiss: 'Dismiss',
  silence: 'Silence for',
  silences: { hour: '1 hour', day: '1 day', week: '1 week' },
  unmute: 'Unmute',
  undo: 'Undo',
  dismissedToast: 'Dismissed until the problem is resolved.',
  silencedToast: 'Silenced. The alert returns if the problem is still there afterwards.',
  history: 'Resolved',
  noHistory: 'No alerts have resolved in the last 30 days.',
  rulesTitle: 'Rules',
  rules,
  units: { minutes: 'minutes', hours: 'hours', days: 'days', percent: 'percent', MB: 'megabytes' },
  singularUnits: { minutes: 'minute', hours: 'hour', days: 'day', percent: 'percent', MB: 'megabyte' },
  threshold: (rule: string, unit: string) => `${rule}: threshold in ${unit}`,
  reset: (value: string) => `Reset to ${value}`,
  invalid: (text: string, min: string, max: string) => `Invalid value “${text}”. Enter a whole number from ${min} to ${max}.`,
  saved: (rule: string) => `Saved the threshold of “${rule}”.`,
  receivers: {
    title: 'Receivers',
    names: { ntfy: 'ntfy topic', email: 'Email', webhook: 'Webhook URL' },
    none: 'Alerts appear only on this page. To be notified, add ntfy, email or a webhook to lake.properties, and restart the lake.',
    unused: 'Nothing sent since the server started.',
    counts: (delivered: number, waiting: number, dropped: number) => `${count(delivered)} delivered, ${count(waiting)} waiting, ${count(dropped)} dropped`,
    refused: (status: number) => `Refused with status ${status}. Check the address and credentials.`,
    partlyDelivered: (status: number) => `Delivered to only some recipients (status ${status}). Check lake.alerts.email.to.`,
    loginFailed: 'Login failed. Check the user name and password.',
    test: 'Send a test',
    testing: 'Sending…',
  },
}
