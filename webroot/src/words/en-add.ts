import { bytes, count, longDay, percentText, plural, roughly, words } from './format'
import { archiveGuides } from './en-guides-archives'
import { paymentGuides } from './en-payments'

const is = (n: number): string => (n === 1 ? 'is' : 'are')

/** Texts of the page Add data, of the first start, and of everything about files that are handed in. */
export const add = {
  title: 'Add data',
  private: 'Everything stays on this server.',
  drop: 'Drop files or folders here',
  dropText: 'You can add exports, photos and documents such as PDFs. No need to extract ZIP files. Duplicates are skipped.',
  choose: 'Choose files',
  more: 'Add more files',
  letGo: 'Drop to import',

  where: 'Where do I find my data?',
  /** Step by step, with the names that Google and others give their buttons. `about`: how long it takes, and what comes of it. */
  guides: {
    android: {
      name: 'Google Timeline, Android',
      steps: ['On your phone, go to Settings › Location › Location services › Timeline.', 'Tap *Export Timeline data* and save the file.', 'Copy *Timeline.json* to this device and drop it here.'],
      about: 'Available immediately. Includes all stays and routes stored on your phone.',
    },
    iphone: {
      name: 'Google Timeline, iPhone',
      steps: [
        'In Google Maps, tap your profile picture, then Settings › Personal content.', 'Tap *Export Timeline data* and save the file.',
        'Copy *location-history.json* to this device and drop it here.',
      ],
      about: 'Available immediately. Includes all stays and routes stored on your phone.',
    },
    takeout: {
      name: 'Google Takeout',
      steps: [
        'Look for archives you downloaded in the past. Their file names start with *takeout*.', 'Or go to takeout.google.com, click Deselect all and select what you want to import, such as *Keep*, *Chrome* and *My Activity*.',
        'Google emails you when the export is ready. Download all parts and drop them here without extracting them.',
      ],
      about: 'Takes minutes for notes and up to a few days with many photos. Google now stores Timeline only on your phone, so a new archive may have no location history. Archives from before 2025 include it.',
    },
    photos: {
      name: 'Photos',
      steps: ['Drop your photo folder here, or a copy of your phone’s *DCIM* folder.', 'For Google Photos, go to takeout.google.com, click Deselect all and select *Google Photos*.', 'Drop all ZIP files here without extracting them.'],
      about: 'Google can take a few days. Photos show when and where you were, even before your location history starts.',
    },
    mail: {
      name: 'Email',
      steps: [
        'For Gmail, go to takeout.google.com, click Deselect all and select *Mail*.', 'In Apple Mail, select a mailbox, then choose Mailbox › *Export Mailbox*.', 'Drop the *mbox* files here, or the ZIP file that contains them.',
      ],
      about: 'Takes a few hours for Gmail and minutes otherwise. Each email appears on the day it was sent.',
    },
    ...archiveGuides,
    ...paymentGuides,
    whatsappAndroid: {
      name: 'WhatsApp, Android',
      steps: ['Open a chat and tap ⋮ › More › *Export chat*.', 'Choose *Include media* or *Without media* and save the file.', 'Drop the ZIP or text file here without extracting or renaming it.'],
      about: 'Available immediately, one chat at a time. WhatsApp may export only the latest 40,000 messages, or 10,000 with media, so you can import both versions. The file has no time zone: check the import’s details.',
    },
    whatsappIphone: {
      name: 'WhatsApp, iPhone',
      steps: ['Open a chat, tap its name and then *Export chat*.', 'Choose *Attach media* or *Without media*, then Save to Files.', 'Drop the ZIP file here without extracting or renaming it. Its name is the name of the chat.'],
      about: 'Available immediately, one chat at a time. The file has no time zone: check the import’s details.',
    },
    messenger: {
      name: 'Messenger',
      steps: [
        'On accountscenter.facebook.com, go to Your information and permissions › *Export your information* and export to your device.', 'Select *Messages*, the date range All time and the format *JSON*, not HTML.',
        'Encrypted chats are a separate download. In Messenger on a computer, click your profile picture, then Privacy & safety › End-to-end encrypted chats › Message storage › *Download secure storage data* or *Download chat backup*.',
        'Drop the ZIP files of both downloads here without extracting them.',
      ],
      about: 'Can take a few days. Most personal chats since 2024 are only in the download of encrypted chats.',
    },
    instagram: {
      name: 'Instagram',
      steps: [
        'On accountscenter.instagram.com, go to Your information and permissions › *Export your information* and export to your device.', 'Select *Messages*, the date range All time and the format *JSON*, not HTML.',
        'Instagram notifies you when the export is ready. Drop the ZIP files here without extracting them.',
      ],
      about: 'Can take a few days. Includes your direct messages with their photos and videos.',
    },
    imessage: {
      name: 'iMessage and SMS, Mac or iPhone',
      steps: ['On a Mac, quit Messages. In Finder, choose Go › *Go to Folder* and enter *~/Library*.', 'Copy the folder *Messages* to your desktop, compress the copy and drop the zip here.', 'Without a Mac, back up your iPhone with iTunes or Apple Devices, with *Encrypt local backup* turned off. In the backup’s folder *3d*, find the file whose name starts with *3d0d7e5f* and drop it here.'],
      about: 'Takes a few minutes. To get an iPhone’s attachments, import the whole backup, which also adds its photos and other files. What is stored only in iCloud is not included.',
    },
    sms: {
      name: 'SMS and calls, Android',
      steps: ['Install the app *SMS Backup & Restore* by SyncTech.', 'Set up a backup of *Messages* and *Phone calls*, and save it on your phone.', 'Copy the *XML* files whose names start with sms and calls to this device and drop them here.'],
      about: 'Takes a few minutes. Includes SMS, MMS and the call log. Pictures in MMS are listed by name only.',
    },
    telegram: {
      name: 'Telegram',
      steps: ['In *Telegram Desktop*, go to Settings › Advanced › *Export Telegram data*.', 'Select the chats and media you want, and the format *Machine-readable JSON*, not HTML.', 'Drop the whole folder that contains *result.json* here.'],
      about: 'Takes minutes to hours. On a new device, Telegram may make you wait a day. Secret chats are not included.',
    },
    x: {
      name: 'X (Twitter)',
      steps: ['Go to Settings and privacy › Your account › *Download an archive of your data*.', 'Confirm your identity and click *Request archive*.', 'When X notifies you, download the ZIP file and drop it here.'],
      about: 'Takes a day or more. Includes posts, direct messages and likes. Likes have no date, and direct messages name people only by number.',
    },
    posts: {
      name: 'Facebook and Instagram posts',
      steps: ['On accountscenter.facebook.com or accountscenter.instagram.com, go to Your information and permissions › *Export your information*.', 'Choose a profile, export to your device, and select *Posts* (Instagram: *Media*), all time and the format *JSON*, not HTML.', 'Download the ZIP files and drop them here.'],
      about: 'Takes minutes to days. The pictures appear under Photos.',
    },
    spotify: {
      name: 'Spotify',
      steps: ['Open *spotify.com/account/privacy* and scroll to *Download your data*.', 'Select *Extended streaming history*, request it, and confirm the email.', 'When the second email arrives, download the ZIP file and drop it here.'],
      about: 'Takes up to 30 days. The quicker “Account data” covers only about a year. You can import both: each play is shown once.',
    },
    listenbrainz: {
      name: 'ListenBrainz',
      steps: ['Open *listenbrainz.org/settings/export* and start an export.', 'Download the ZIP file when it is ready, and drop it here.'],
      about: 'Includes all listens. Those that Spotify or Last.fm also has are shown once.',
    },
    lastfm: {
      name: 'Last.fm',
      steps: ['Save your scrobbles as JSON or CSV with a third-party tool, such as *lastfm.ghan.nl/export*.', 'Drop the file here.'],
      about: 'Such tools need only your user name, and your recent listening must be public while they run.',
    },
    netflix: {
      name: 'Netflix',
      steps: ['Open *netflix.com/account/getmyinfo*, submit the request and confirm the email.', 'When it is ready, download the ZIP file and drop it here.'],
      about: 'Takes up to 30 days, and includes every profile of the household. For titles and dates only, use Account › Profiles › Viewing activity › Download all.',
    },
    chrome: {
      name: 'Chrome, Edge, Brave and Vivaldi',
      steps: ['Open *chrome://version* and note the *Profile Path*.', 'Quit the browser completely.', 'Drop the file *History* from that folder here.'],
      about: 'Chrome keeps only about 90 days, so repeat this now and then. Visits that Google Takeout also has are shown once.',
    },
    firefox: {
      name: 'Firefox',
      steps: ['Open *about:support* and open the *Profile Folder*.', 'Quit Firefox completely, so that it saves the latest visits.', 'Drop the file *places.sqlite* from that folder here.'],
      about: 'Includes visits, but not bookmarks.',
    },
    safari: {
      name: 'Safari',
      steps: ['Quit Safari completely.', 'In Finder, choose Go › Go to Folder and enter *~/Library/Safari*.', 'Copy *History.db* to your desktop and drop the copy here.'],
      about: 'By default, Safari keeps one year.',
    },
    fitbit: {
      name: 'Fitbit',
      steps: ['Open *takeout.google.com*, click *Deselect all* and select *Fitbit* or *Google Health*.', 'Create the export, download the ZIP files and drop them here.'],
      about: 'Takes minutes to hours. Includes steps, heart rate, sleep, weight and workouts. Most files have no time zone: check the import’s details.',
    },
    apple: {
      name: 'Apple Health',
      steps: ['On your iPhone, open Health and tap your profile picture.', 'Tap *Export All Health Data* and keep the app open until it finishes.', 'Copy *export.zip* to this device and drop it here.'],
      about: 'Takes a few minutes. Includes steps, heart rate, sleep and workouts with routes.',
    },
    samsung: {
      name: 'Samsung Health',
      steps: ['In Samsung Health, open the menu and tap Settings.', 'Scroll down and tap *Download personal data*.', 'Copy the *Samsung Health* folder from your phone’s downloads to this device and drop it here.'],
      about: 'Takes a few minutes. Includes steps, heart rate, sleep and workouts.',
    },
    strava: {
      name: 'Strava',
      steps: ['On strava.com, go to Settings › My Account.', 'Under *Download or Delete Your Account*, click Get Started, then *Request Your Archive*. This does not delete anything.', 'Strava emails you a download link. Drop the ZIP file here.'],
      about: 'Takes a few hours. Includes all activities with routes.',
    },
    garmin: {
      name: 'Garmin',
      steps: ['On garmin.com, open your account and go to *Data Management*.', 'Click *Export Your Data* and request the export.', 'Garmin emails you a download link. Drop the ZIP file here.'],
      about: 'Takes about two days, sometimes longer. Includes all activities with routes.',
    },
    dawarich: {
      name: 'Dawarich',
      steps: ['In Dawarich, open your account settings and click *Export my data*.', 'Download the archive from the *Exports* page.', 'Drop the ZIP file here without extracting it.'],
      about: 'Includes your points, confirmed visits, places, areas and trips.',
    },
    googleChat: {
      name: 'Google Chat and Google Voice',
      steps: ['Go to takeout.google.com, click Deselect all and select *Chat* and *Voice*.', 'Download all parts and drop them here together, without extracting them.'],
      about: 'Includes messages, attachments, calls and voicemail.',
    },
    polarsteps: {
      name: 'Polarsteps',
      steps: ['On polarsteps.com, open your account settings.', 'Click *Download my data*.', 'Polarsteps emails you a download link. Drop the ZIP file here.'],
      about: 'Takes a few hours. Includes your trips with routes, places and text.',
    },
    swarm: {
      name: 'Swarm and Foursquare',
      steps: ['In Swarm, tap your profile picture, then Settings › Privacy Settings.', 'Tap *Initiate Data Download Request*.', 'Foursquare emails you a download link. Drop the ZIP file here.'],
      about: 'Can take a few days. Includes every check-in with its place name.',
    },
    owntracks: {
      name: 'OwnTracks',
      steps: ['Your history is stored by the *Recorder* on your server, not by the app.', 'Copy the Recorder’s *store* folder to this device.', 'Drop the folder here.'],
      about: 'Available immediately. Includes every point your phone has sent.',
    },
    gpslogger: {
      name: 'GPSLogger',
      steps: ['In GPSLogger, open Logging details from the menu and turn on *GPX* or *CSV*.', 'Tap the share icon and select the files you want.', 'Copy them to this device and drop them here.'],
      about: 'Available immediately. Includes every recorded point.',
    },
    tracks: {
      name: 'Other GPS tracks',
      steps: ['Open an activity in the app or website for your watch or bike computer.', 'Export it as *GPX*, *FIT*, *TCX* or *KML*.', 'Drop the files or the whole folder here.'],
      about: 'Available immediately.',
    },
  },

  here: 'Imported so far',
  sources: { timeline: 'Google Timeline', tracks: 'GPS tracks', audio: 'Audio files', workbook: 'Excel workbook' },
  years: (from: number, to: number) => (from === to ? String(from) : `${from} to ${to}`),
  points: (n: number) => `${roughly(n)} ${n === 1 ? 'point' : 'points'}`,
  exactPoints: (n: number) => plural(n, 'point'),
  entries: (n: number) => `${roughly(n)} ${n === 1 ? 'record' : 'records'}`,
  records: (n: number) => plural(n, 'record'),
  otherRecords: (n: number) => plural(n, 'other record'),
  moreKinds: (n: number) => `${count(n)} more data types`,

  // While files are handed over and read
  taking: (what: string) => `Uploading ${what}`,
  reading: (what: string) => `Importing ${what}`,
  files: (n: number) => plural(n, 'file'),
  example: 'sample data',
  bytesOf: (done: number, all: number) => `${bytes(done)} of ${bytes(all)}`,
  entriesOf: (done: number, all: number) => `${roughly(done)} of about ${roughly(all)} records`,
  begins: 'Starting…',
  /** "Two are in, one needs you" */
  filesIn: (done: number, bad: number) =>
    `${plural(done, 'file')} imported${bad ? `, ${count(bad)} failed` : ''}`,
  filesNeedYou: (n: number) => `${plural(n, 'file needs', 'files need')} attention`,
  left: (seconds: number) => {
    const minutes = Math.round(seconds / 60)
    if (minutes < 1) return 'Less than a minute left.'
    if (minutes < 60) return `About ${count(minutes)} ${minutes === 1 ? 'minute' : 'minutes'} left.`
    const hours = Math.round(minutes / 60)
    return `About ${count(hours)} ${hours === 1 ? 'hour' : 'hours'} left.`
  },
  keepOpen: 'Keep this page open until the upload finishes.',
  goOn: 'You can keep browsing in the meantime.',
  goesOn: 'You can close this page. The import continues in the background.',
  days: 'Building your timeline',
  daysText: 'All records are saved. This will take a moment.',
  progress: 'Import progress',
  stop: 'Stop',
  pause: 'Pause',
  resume: 'Resume',
  paused: (what: string) => `Paused: ${what}`,
  pausedAt: (n: number) => `${roughly(n)} ${n === 1 ? 'record' : 'records'} read so far`,
  pausedAtOnce: 'No records read yet',
  pausedText: 'You can resume at any time, even after restarting the server.',
  found: 'Days with data',

  // One file
  waits: 'queued',
  arrived: 'uploaded',
  percent: (share: number) => percentText(Math.floor(share * 100)),
  partHere: 'The upload was interrupted. Choose the file again to resume.',
  chooseAgain: 'Choose file again',
  leaveOut: (name: string) => `Skip ${name}`,
  moreFiles: (n: number) => `and ${plural(n, 'more file')}`,
  empty: 'The file is empty. Try downloading it again.',
  cutOff: 'The file is damaged or incomplete. The readable part was imported.',
  innerProblem: (name: string, more: number) => `“${name}”${more ? ` and ${plural(more, 'more file')}` : ''} in this archive could not be read completely. Everything else was imported.`,
  withProblems: (found: string) => `${found} (partly unreadable)`,
  filesWithin: (folder: string) => `Files in ${folder}`,
  /** A note of the server in the language of the page. */
  note: (english: string) => english,
  /** @param said what the lake says about the file */
  unreadable: (said: string) => said || 'This file could not be read.',
  nothingInside: 'no records',
  moved: 'The browser can no longer read this file. If it was moved or changed, choose it again.',
  forgotten: 'The partial upload is no longer on the server. Try again to upload the file from the start.',
  away: 'The server is unavailable. The upload will resume automatically.',

  // Something is missing
  full: 'The disk is full',
  databaseAway: 'The database is unavailable',
  waiting: 'Import on hold. Your progress is saved.',
  /** @param missing such as "2.1 GB", if it is known */
  fullText: (missing: string) => `${missing ? `About ${missing} more is needed.` : 'There is no space left.'} The import resumes automatically when space is available.`,
  databaseText: 'The import resumes automatically when the database is back.',
  room: 'Free up space',
  roomText: 'On the server, empty the bin or move large files such as videos to another disk. No restart is needed.',

  // The end
  isIn: (what: string) => `Imported ${what}`,
  filesAreIn: (n: number) => `Imported ${plural(n, 'file')}`,
  stopped: 'Import stopped',
  stoppedAt: (what: string) => `Imported ${what}. The rest was skipped.`,
  stoppedAtOnce: 'Nothing was imported.',
  partly: 'Upload incomplete',
  notRead: (what: string) => `Could not import ${what}`,
  nothingNew: 'All records were already imported.',
  nothingFound: 'No records found.',
  nothingLost: 'No errors.',
  leftOut: (n: number) => `${plural(n, 'record')} rejected.`,
  seeLife: 'View timeline',
  details: 'Details',

  // Archives in several files
  archive: (day: number) => `Google Takeout from ${longDay(day)}`,
  numbersTo: (first: number, last: number) => `${first} to ${last}`,
  incomplete: 'parts missing',
  partsHere: (numbers: string, n: number) => `${n === 1 ? 'Part' : 'Parts'} ${numbers} imported. Check the Google Takeout download page for further parts.`,
  partsMissing: (numbers: string, n: number) => `${n === 1 ? 'Part' : 'Parts'} ${numbers} ${is(n)} missing. Download ${n === 1 ? 'it' : 'them'} from the same Google Takeout page.`,

  // Kinds of data
  /** By their name in the lake. `within`: the name in a sentence. */
  kinds: {
    places: { name: 'Location records', within: 'location records', about: 'Points, stays, routes and trips' },
    health: { name: 'Health', within: 'health data', about: 'Steps, heart rate, sleep and workouts' },
    photos: { name: 'Photos', within: 'photos', about: 'Photos, videos and albums' },
    mail: { name: 'Emails', within: 'emails', about: 'Emails and comments' },
    chats: { name: 'Chats', within: 'chats', about: 'Chat messages, SMS and calls' },
    posts: { name: 'Posts', within: 'posts', about: 'Posts on X, Facebook and Instagram' },
    appointments: { name: 'Appointments', within: 'appointments', about: 'Appointments and tasks' },
    contacts: { name: 'Contacts', within: 'contacts', about: 'Address books' },
    web: { name: 'Web history', within: 'web history', about: 'Pages, searches, videos, music and purchases' },
    documents: { name: 'Documents', within: 'documents', about: 'Notes, PDFs, office and text files' },
    money: { name: 'Payments', within: 'payments', about: 'Bank and card statements, PayPal and Revolut' },
    music: { name: 'Music', within: 'music', about: 'Music, podcasts and audiobooks' },
    films: { name: 'Films and videos', within: 'films and videos', about: 'What you have watched' },
    notes: { name: 'Notes', within: 'notes', about: 'Imported notes' },
    devices: { name: 'Devices', within: 'device data', about: 'Settings, apps and battery' },
  } as Record<string, { name: string; within: string; about: string }>,
  kindsTitle: 'Data types to import',
  kindsAll: 'All data types are imported.',
  kindsWithout: (names: string) => `New imports exclude ${names}.`,
  kindsChoose: 'Change',
  kindsDone: 'Done',
  kindsOf: 'Remove by data type',
  leftOutKind: 'excluded',
  readKind: 'Import',
  removeKind: 'Remove',
  removeKindTitle: (name: string) => `Remove ${name}?`,
  removeKindText: 'These records will be removed, including hidden ones and earlier versions:',
  removeKindOfText: 'These records came only from these files, and will be removed:',
  restoreKindText: 'You can import them again as long as the original files exist. What a connected device has sent cannot be restored.',
  removesNothing: 'No records will be removed. Those that another import also has are kept.',
  countingKind: 'Counting the records…',
  /** Where the names of search results do not fit. */
  removedRecords: {
    fix: 'Points', activity_sample: 'Detected activities', place: 'Saved places', memory: 'Imported trips', album: 'Albums',
    media: 'Photos, videos and their sidecars', device_state: 'Device states',
  } as Record<string, string>,
  placeRecords: { app_use: 'Region events and check-ins', note: 'Travel diaries and tips', device_state: 'Device states with a place', document: 'Files of location sources' } as Record<string, string>,
  placeFiles: 'These files of location sources are removed whole:',
  clearsQuarantine: (n: number) => `This also deletes ${plural(n, 'message')} from your devices that could not be read in full and may contain other data.`,
  removedKind: (name: string, n: number) => `${name}: ${plural(n, 'record')} removed.`,

  // The account of an import
  earlier: 'Import history',
  account: {
    read: 'Read',
    stored: 'New',
    storedText: 'Added to your lake',
    duplicate: 'Duplicates',
    duplicateText: 'Already stored; this file was added as a source',
    superseded: 'Superseded',
    supersededText: 'A more precise record exists',
    rejected: 'Rejected',
    rejectedText: 'Quarantined, with the reason',
    addsUp: 'Every record is accounted for.',
    doesNotAddUp: 'The record counts do not add up. Please report this as a bug.',
  },
  /** Why lines are left out. */
  reasons: {
    'time-missing': ['Missing time', 'The record cannot be assigned to a day'],
    'time-invalid': ['Invalid time', ''],
    'time-epoch-zero': ['Time is zero (1970)', 'The device clock was not set'],
    'time-before-1990': ['Time before 1990', 'The device clock was wrong'],
    'time-in-future': ['Time in the future', 'The device clock was wrong'],
    'position-missing': ['Missing coordinates', ''],
    'coordinates-missing': ['Missing coordinates', ''],
    'coordinates-invalid': ['Invalid coordinates', ''],
    'coordinates-out-of-range': ['Coordinates out of range', 'The latitude or longitude is not valid'],
    'latitude-out-of-range': ['Latitude out of range', 'Must be between −90 and 90'],
    'longitude-out-of-range': ['Longitude out of range', 'Must be between −180 and 180'],
    'end-before-start': ['End is before start', ''],
    'interval-too-long': ['Implausibly long duration', ''],
    'left-out-by-you': ['Excluded by you', 'You excluded this data type from the import'],
    'deleted-by-you': ['Deleted by you', 'You permanently deleted this period'],
    'value-too-long': ['Too long', 'A value or row exceeds the size limit'],
    'element-too-large': ['Too large', 'The record exceeds the size limit'],
    'value-too-deep': ['Nested too deeply', 'A value exceeds the nesting limit'],
    'cut-off': ['Truncated', 'The file ends in the middle of this record'],
    'message-damaged': ['Damaged message', 'The other messages were read'],
    'file-damaged': ['Damaged file', ''],
    'row-unreadable': ['Unreadable row', 'The database is damaged here, or a value is too long'],
    'attachment-damaged': ['Damaged attachment', 'The file is incomplete or not valid Base64'],
    'xml-malformed': ['Invalid XML', 'The file is damaged at this point'],
    'json-malformed': ['Invalid JSON', 'The file is damaged at this point'],
  } as Record<string, [name: string, meaning: string]>,
  showLines: 'Show rejected records',
  saveLines: 'Download rejected records',
  moreLines: (n: number) => `Show ${count(n)} more`,
  line: { reason: 'Reason', field: 'Field', position: 'Position in file', fragment: 'Original text' },
  status: { failed: 'Failed', cancelled: 'Stopped', replaced: 'Re-read' } as Record<string, string>,
  allFiles: (n: number) => (n === 1 ? '1 file' : `All ${count(n)} files`),
  notHistory: (n: number) => `${plural(n, 'other file')} with no data to import`,
  check: 'Compare with the file',
  fileHolds: 'Elements in the file',
  lakeFound: 'Recognised records',
  newer: 'This file has since been re-read. The newer result is in use.',
  fewer: (what: string) => `This version finds fewer records in this file (${what}), so the earlier result was kept.`,
  fewerOf: (kind: string, after: number, before: number) => `${plural(after, { fix: 'point', place: 'saved place' }[kind] ?? words(kind).toLowerCase())} instead of ${count(before)}`,
  masked: (n: number) => `${plural(n, 'secret')} masked (passwords, tokens or card numbers)`,
  options: {
    assumed: (n: number) => `${plural(n, 'file')} were imported with assumptions, such as a time zone.`,
    review: 'Review',
    change: 'Change import options',
    names: { zone: 'Time zone', dateOrder: 'Date order', encoding: 'Encoding' },
    auto: 'Automatic',
    orders: { dmy: 'Day/month/year', mdy: 'Month/day/year', ymd: 'Year/month/day' } as Record<string, string>,
    apply: 'Apply',
    used: (values: string[]) => `Import options: ${values.join(', ')}`,
  },
  takeFewer: 'Use the new result',
  replaced: (when: string) => `Replaces the import from ${when}.`,
  copyKept: (size: number) => `Copy of the original kept (${bytes(size)})`,
  takeBack: 'Undo import',
  takeBackTitle: (what: string) => `Undo the import of ${what}?`,
  takeBackText: 'This deletes the stored copy of the file and all records that came only from this import. Records that other files also contain are kept. Traces remain in the database log until it is overwritten.',
  tookBack: (n: number) => `Import undone: ${plural(n, 'record')} removed.`,
  readAgain: 'Re-read',
  starting: 'Starting…',

  better: (n: number) => `Improved import available for ${plural(n, 'file')}`,
  betterText: 'This version can extract more data. Your corrections are kept, and existing data stays available until the re-read finishes.',
  couldBeBetter: (n: number) => `Improved import possible for ${plural(n, 'file')}`,
  missing: (names: string[], more: number) => `${names.join(', ')}${more ? ` and ${plural(more, 'more file')}` : ''} ${is(names.length + more)} no longer available. Import ${names.length + more === 1 ? 'it' : 'them'} again.`,

  folders: 'Watched folders',
  foldersText: 'New files in this folder are imported automatically once they are complete.',
  folderFile: {
    growing: (name: string) => `${name} is still being written.`,
    incomplete: (name: string) => `${name} is incomplete. Download it again.`,
    in_cloud: (name: string) => `${name} is stored online only. Make it available offline on the server.`,
    not_read: (name: string) => `${name} was skipped because this type of file is not imported.`,
    imported: (name: string) => `${name} was imported.`,
  },
  leaveFolder: 'Stop watching',
  folderLeft: 'This folder is no longer watched. Imported data is kept.',

  copies: 'Keep a copy of uploaded files',
  copiesText: 'Future versions may be able to extract more data from them. Documents are saved either way.',
  copiesKept: (n: number, size: number) => `Currently stored: ${plural(n, 'file')}, ${bytes(size)}.`,

  sample: 'You are viewing sample data.',
  sampleText: 'Remove it before importing your own.',
  sampleName: 'Sample data',
  nameless: 'Unnamed import',
  andMore: (name: string, others: number) => `${name} and ${count(others)} more`,
  remove: 'Remove',
  removing: 'Removing…',
  sampleGone: 'Sample data removed.',

  // The first start, while the first files are read
  daysFound: (n: number) => (n ? `*${plural(n, 'day')}* found` : 'Importing *your data*'),
  stroke: 'One row per year, one mark for each day with data.',
  exampleRibbon: 'Sample timeline. Use the arrow keys to change the day.',
  exampleMap: 'Map of the sample data.',
}
