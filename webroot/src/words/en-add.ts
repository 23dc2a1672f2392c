import { bytes, count, longDay, plural, roughly, words } from '../logic/format'

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten', 'eleven', 'twelve']
const spelled = (n: number): string => NUMBERS[n] ?? count(n)
const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)
const is = (n: number): string => (n === 1 ? 'is' : 'are')

/** Texts of the page Add data, of the first start, and of everything about files that are handed in. */
export const add = {
  title: 'Add data',
  private: 'Everything stays on this computer.',
  drop: 'Drop files or whole folders',
  dropText: 'Zip files are fine. What is here already is skipped.',
  choose: 'Choose files',
  more: 'Add more files',
  letGo: 'Let go to add them',

  where: 'Where do I find my data?',
  /** Step by step, with the names that Google and others give their buttons. `about`: how long it takes, and what comes of it. */
  guides: {
    android: {
      name: 'Google Timeline, Android',
      steps: ['On your phone, open Settings, Location, Location services, Timeline.', 'Choose *Export Timeline data* and save the file.', 'Bring *Timeline.json* to this computer and drop it here.'],
      about: 'Ready at once. It holds your stays and ways as far back as your phone keeps them.',
    },
    iphone: {
      name: 'Google Timeline, iPhone',
      steps: [
        'In Google Maps, tap your picture, then Settings, Personal content.', 'Choose *Export Timeline data* and save the file.',
        'Bring *location-history.json* to this computer and drop it here.',
      ],
      about: 'Ready at once. It holds your stays and ways as far back as your phone keeps them.',
    },
    takeout: {
      name: 'Google Takeout',
      steps: [
        'Look for an archive that you downloaded years ago. Its files begin with *takeout*.', 'Or open takeout.google.com, choose Deselect all, and tick what you want here, such as *Keep*, *Chrome* and *My Activity*.',
        'Google sends a mail when the files are ready. Download all parts, and drop them here as they are.',
      ],
      about: 'Minutes for notes, up to some days with many photos. Google now keeps your Timeline only on your phone: a new archive may hold none of your days, one from before 2025 does.',
    },
    photos: {
      name: 'Photos',
      steps: ['Drop the folder with your photos here, or the copy of your phone’s folder *DCIM*.', 'For Google Photos, open takeout.google.com, choose Deselect all, and tick *Google Photos*.', 'Drop all zip files here as they are.'],
      about: 'Up to some days at Google. Photos show where you were and when, also before you had a phone that records it.',
    },
    mail: {
      name: 'Mail',
      steps: [
        'For Gmail, open takeout.google.com, choose Deselect all, and tick *Mail*.', 'In Apple Mail, choose a mailbox, then Mailbox, *Export Mailbox*.', 'Drop the *mbox* files here, or the zip file that holds them.',
      ],
      about: 'Some hours at Google, minutes elsewhere. Your mails stand beside the days on which they were written.',
    },
    apple: {
      name: 'Apple Health',
      steps: ['On your iPhone, open Health and tap your picture at the top.', 'Choose *Export All Health Data*. Stay in the app until it is done.', 'Bring *export.zip* to this computer and drop it here.'],
      about: 'Takes some minutes. It brings steps, heart, sleep and workouts with their routes.',
    },
    samsung: {
      name: 'Samsung Health',
      steps: ['In Samsung Health, open the menu and then the settings.', 'At the bottom, choose *Download personal data*.', 'Bring the folder *Samsung Health* from the downloads of your phone to this computer and drop it here.'],
      about: 'Takes some minutes. It brings steps, heart, sleep and workouts.',
    },
    strava: {
      name: 'Strava',
      steps: ['On strava.com, open Settings, My Account.', 'Below *Download or Delete Your Account*, choose Get Started, then *Request Your Archive*. Nothing is deleted by that.', 'Strava sends a mail with a link. Drop the zip file here.'],
      about: 'Takes some hours. It brings all activities with their routes.',
    },
    garmin: {
      name: 'Garmin',
      steps: ['On garmin.com, open your account, then *Data Management*.', 'Choose *Export Your Data* and request it.', 'Garmin sends a mail with a link. Drop the zip file here.'],
      about: 'Takes about two days, sometimes longer. It brings all activities with their routes.',
    },
    polarsteps: {
      name: 'Polarsteps',
      steps: ['On polarsteps.com, open your account settings.', 'Choose *Download my data*.', 'Polarsteps sends a mail with a link. Drop the zip file here.'],
      about: 'Takes some hours. It brings your trips with their ways, places and texts.',
    },
    swarm: {
      name: 'Swarm and Foursquare',
      steps: ['In Swarm, tap your picture, then Settings, Privacy Settings.', 'Choose *Initiate Data Download Request*.', 'Foursquare sends a mail with a link. Drop the zip file here.'],
      about: 'Takes up to some days. It brings every check-in with the name of the place.',
    },
    owntracks: {
      name: 'OwnTracks',
      steps: ['Your phone keeps no history, the *Recorder* on your server does.', 'Copy its folder *store* to this computer.', 'Drop the folder here.'],
      about: 'Ready at once. It brings every point that your phone has sent.',
    },
    gpslogger: {
      name: 'GPSLogger',
      steps: ['In GPSLogger, open the menu, Logging details, and switch on *GPX* or *CSV*.', 'Tap the symbol for sharing, and choose the files of your days.', 'Bring them to this computer and drop them here.'],
      about: 'Ready at once. It brings every recorded point.',
    },
    tracks: {
      name: 'Other GPS tracks',
      steps: ['In the app or on the web page of your watch or bicycle computer, open an activity.', 'Choose Export, as *GPX*, *FIT*, *TCX* or *KML*.', 'Drop the files here, or the whole folder.'],
      about: 'Ready at once.',
    },
  },

  here: 'Here until now',
  sources: { timeline: 'Google Timeline', tracks: 'GPS tracks' },
  years: (from: number, to: number) => (from === to ? String(from) : `${from} to ${to}`),
  points: (n: number) => `${roughly(n)} ${n === 1 ? 'point' : 'points'}`,
  exactPoints: (n: number) => plural(n, 'point'),
  entries: (n: number) => `${roughly(n)} ${n === 1 ? 'entry' : 'entries'}`,

  // While files are handed over and read
  taking: (what: string) => `Taking over ${what}`,
  reading: (what: string) => `Reading ${what}`,
  files: (n: number) => plural(n, 'file'),
  example: 'the example life',
  bytesOf: (done: number, all: number) => `${bytes(done)} of ${bytes(all)}`,
  entriesOf: (done: number, all: number) => `${roughly(done)} of about ${roughly(all)} entries`,
  begins: 'This begins in a moment',
  /** "Two are in, one needs you" */
  filesIn: (done: number, bad: number) =>
    capital([...(done || !bad ? [`${done ? spelled(done) : 'none'} ${is(done || 1)} in${done || bad ? '' : ' yet'}`] : []), ...(bad ? [`${spelled(bad)} ${bad === 1 ? 'needs' : 'need'} you`] : [])].join(', ')),
  filesNeedYou: (n: number) => `${capital(spelled(n))} ${n === 1 ? 'file needs' : 'files need'} you`,
  left: (seconds: number) => {
    const minutes = Math.round(seconds / 60)
    if (minutes < 1) return 'Less than a minute left.'
    if (minutes < 60) return `About ${spelled(minutes)} ${minutes === 1 ? 'minute' : 'minutes'} left.`
    const hours = Math.round(minutes / 60)
    return `About ${spelled(hours)} ${hours === 1 ? 'hour' : 'hours'} left.`
  },
  keepOpen: 'Keep this page open until the files are here.',
  goOn: 'You can go on looking at your life.',
  goesOn: 'You can close this page, the reading goes on.',
  days: 'Your days are being worked out',
  daysText: 'Everything is read and safe. This takes a moment.',
  progress: 'How much is done',
  stop: 'Stop',
  pause: 'Pause',
  resume: 'Go on',
  paused: (what: string) => `${capital(what)}, paused`,
  pausedAt: (n: number) => `${roughly(n)} ${n === 1 ? 'entry was' : 'entries were'} read`,
  pausedAtOnce: 'Nothing was read yet',
  pausedText: 'It goes on when you want it to. You may stop the lake until then.',
  found: 'Days on which something was found',

  // One file
  waits: 'waits',
  arrived: 'here',
  percent: (share: number) => `${Math.floor(share * 100)} %`,
  partHere: 'Only a part of it is here. Choose it again, and the rest follows.',
  chooseAgain: 'Choose it again',
  leaveOut: (name: string) => `Leave out ${name}`,
  moreFiles: (n: number) => `and ${plural(n, 'more file')}`,
  empty: 'The file is empty. Its download may have failed.',
  cutOff: 'The file is damaged or cut off. Everything that could be read is in.',
  /** @param said what the lake says about the file, in English */
  unreadable: (said: string) => said || 'This file could not be read.',
  nothingInside: 'nothing to read',
  moved: 'The browser cannot read this file any more. If it was moved or changed, choose it again.',
  forgotten: 'The lake has deleted what had arrived of it. Try again: it is sent from the beginning.',
  away: 'The lake does not answer now. This goes on by itself when it does.',

  // Something is missing
  full: 'The disk is full',
  databaseAway: 'The database does not answer',
  waiting: 'Reading waits. Everything so far is safe.',
  /** @param missing such as "2.1 GB", if it is known */
  fullText: (missing: string) => `${missing ? `About ${missing} are missing.` : 'There is no room left.'} Reading goes on by itself as soon as there is room.`,
  databaseText: 'Reading goes on by itself as soon as it does.',
  room: 'Make room',
  roomText: 'Empty the bin of this computer, and move large files such as films to another disk. You need not stop the lake.',

  // The end
  isIn: (what: string) => `${capital(what)} ${/[a-z]s$/.test(what) ? 'are' : 'is'} in`,
  filesAreIn: (n: number) => `${capital(spelled(n))} files are in`,
  stopped: 'Stopped',
  stoppedAt: (what: string) => `${what} are in. The rest was left out.`,
  stoppedAtOnce: 'Nothing was read until then.',
  partly: 'Not everything arrived',
  notRead: (what: string) => `${capital(what)} could not be read`,
  nothingNew: 'Everything in it was here already.',
  nothingFound: 'There was nothing to read in it.',
  nothingLost: 'Nothing lost.',
  leftOut: (n: number) => `${plural(n, 'line')} left out.`,
  seeLife: 'See your life',
  details: 'Details',

  // Archives in several files
  archive: (day: number) => `Google Takeout of ${longDay(day)}`,
  numbersTo: (first: number, last: number) => `${first} to ${last}`,
  incomplete: 'parts are missing',
  partsHere: (numbers: string, n: number) => `${n === 1 ? 'Part' : 'Parts'} ${numbers} ${is(n)} here. Whether there are more, only the page of Google says.`,
  partsMissing: (numbers: string, n: number) => `${n === 1 ? 'Part' : 'Parts'} ${numbers} ${is(n)} missing. Download ${n === 1 ? 'it' : 'them'} from the same page of Google.`,

  // Kinds of data
  /** By their name in the lake. `within`: the name in a sentence. */
  kinds: {
    places: { name: 'Location records', within: 'location records', about: 'Points, stays, routes and trips' },
    health: { name: 'Health', within: 'health', about: 'Steps, heart, sleep and workouts' },
    photos: { name: 'Photos', within: 'photos', about: 'Pictures and films' },
    mail: { name: 'Mail', within: 'mail', about: 'Mails, chats and comments' },
    appointments: { name: 'Calendar', within: 'calendar', about: 'Appointments and tasks' },
    contacts: { name: 'Contacts', within: 'contacts', about: 'People in address books' },
    web: { name: 'Web history', within: 'web history', about: 'Pages, searches, films and purchases' },
    documents: { name: 'Documents', within: 'documents', about: 'Notes and other files with text' },
    devices: { name: 'Devices', within: 'devices', about: 'Settings, apps and battery' },
  } as Record<string, { name: string; within: string; about: string }>,
  kindsTitle: 'What new files may bring',
  kindsAll: 'Everything in new files is read.',
  kindsWithout: (names: string) => `New files are read without ${names}.`,
  kindsChoose: 'Choose',
  kindsDone: 'Done',
  kindsOf: 'Remove only a part of it',
  leftOutKind: 'left out',
  readKind: 'Read it',
  removeKind: 'Remove',
  removeKindTitle: (name: string) => `Remove ${name}?`,
  removeKindText: 'All of it leaves the lake, the rest stays. As long as the files are there, it can be read from them again.',
  removeKindOfText: 'All of it that came only with these files leaves the lake, the rest stays. As long as the files are there, it can be read from them again.',
  removedKind: (name: string, n: number) => `${name}: ${plural(n, 'entry', 'entries')} removed.`,

  // The account of an import
  earlier: 'Read earlier',
  account: {
    read: 'Read',
    stored: 'New',
    storedText: 'Now part of your life',
    duplicate: 'Here already',
    duplicateText: 'Skipped; this file now supports it too',
    superseded: 'Known better',
    supersededText: 'Something else says the same more exactly',
    rejected: 'Left out',
    rejectedText: 'Kept aside, with the reason',
    addsUp: 'Every entry is accounted for.',
    doesNotAddUp: 'These numbers do not add up. Please report it.',
  },
  /** Why lines are left out. */
  reasons: {
    'time-missing': ['Without a time', 'Nobody can say which day they belong to'],
    'time-invalid': ['With a time that cannot be read', ''],
    'time-epoch-zero': ['Before there were phones', 'The clock of the device was wrong'],
    'time-before-1990': ['Before there were phones', 'The clock of the device was wrong'],
    'time-in-future': ['In the future', 'The clock of the device was wrong'],
    'position-missing': ['Without a position', ''],
    'coordinates-missing': ['Without a position', ''],
    'coordinates-invalid': ['With a position that cannot be read', ''],
    'coordinates-out-of-range': ['Outside of the world', 'There is no such latitude or longitude'],
    'latitude-out-of-range': ['Outside of the world', 'There is no such latitude'],
    'longitude-out-of-range': ['Outside of the world', 'There is no such longitude'],
    'end-before-start': ['Ending before they begin', ''],
    'interval-too-long': ['Longer than anyone can stay', ''],
    'left-out-by-you': ['Left out by you', 'You want nothing of this kind from the file'],
    'deleted-by-you': ['Deleted by you', 'You have deleted this time for good'],
    'value-too-long': ['Too long', 'A value or row exceeds the size limit'],
    'element-too-large': ['Too large', 'The record exceeds the size limit'],
    'value-too-deep': ['Nested too deeply', 'A value exceeds the nesting limit'],
    'cut-off': ['Cut off', 'The file ends in the middle of it'],
    'json-malformed': ['Damaged', 'The text of the file is broken here'],
  } as Record<string, [name: string, meaning: string]>,
  showLines: 'Show these lines',
  saveLines: 'Save these lines as a file',
  moreLines: (n: number) => `Show ${count(n)} more`,
  line: { reason: 'Reason', field: 'Field', position: 'Place in the file', fragment: 'As it stands there' },
  status: { failed: 'Not read', cancelled: 'Stopped', undone: 'Taken back', replaced: 'Read again' } as Record<string, string>,
  allFiles: (n: number) => (n === 1 ? 'The file' : `All ${count(n)} files`),
  notHistory: (n: number) => `${plural(n, 'other file')} in it ${n === 1 ? 'holds' : 'hold'} no history`,
  check: 'Compare with the file',
  fileHolds: 'What the file holds, in its own words',
  lakeFound: 'What was understood',
  newer: 'This file was read again since. The newer reading counts now.',
  fewer: (what: string) => `This version finds less in this file: ${what}. So the earlier reading stayed.`,
  fewerOf: (kind: string, after: number, before: number) => `${plural(after, { fix: 'point', place: 'saved place' }[kind] ?? words(kind).toLowerCase())} instead of ${count(before)}`,
  masked: (n: number) => `${plural(n, 'secret')} masked (passwords, tokens or card numbers)`,
  options: {
    assumed: (n: number) => `${plural(n, 'file')} were imported with assumptions, such as a time zone.`,
    review: 'Review',
    change: 'Change how this file is read',
    names: { zone: 'Time zone', dateOrder: 'Date order', encoding: 'Encoding' },
    auto: 'Automatic',
    orders: { dmy: 'Day/month/year', mdy: 'Month/day/year', ymd: 'Year/month/day' } as Record<string, string>,
    apply: 'Apply',
    used: (values: string[]) => `Read with: ${values.join(', ')}`,
  },
  takeFewer: 'Take the new reading',
  replaced: (when: string) => `This took the place of what was read on ${when}.`,
  copyKept: (size: number) => `a copy of ${bytes(size)} is kept`,
  nothingLeft: 'Nothing of it is here any more.',
  takeBack: 'Take back',
  takeBackTitle: (what: string) => `Take back ${what}?`,
  takeBackText: 'All that came only with it leaves the lake, and so does the copy of the file. What other files say too stays. The log of the database forgets it in time.',
  tookBack: (n: number) => `Taken back: ${plural(n, 'entry', 'entries')} removed.`,
  readAgain: 'Read again',
  starting: 'Starting…',

  better: (n: number) => `${plural(n, 'file')} can now be read better`,
  betterText: 'This version understands more of them. Your corrections stay, and so does all you have until it is done.',
  couldBeBetter: (n: number) => `${plural(n, 'file')} could be read better`,
  missing: (names: string[], more: number) => `${names.join(', ')}${more ? ` and ${plural(more, 'more file')}` : ''} ${names.length + more === 1 ? 'is' : 'are'} not here any more. Hand ${names.length + more === 1 ? 'it' : 'them'} in again for that.`,

  folders: 'Watched folders',
  foldersText: 'What appears here is read as soon as it is complete.',
  folderFile: {
    growing: (name: string) => `${name} is still being written.`,
    incomplete: (name: string) => `${name} is cut off. Download it again.`,
    in_cloud: (name: string) => `${name} is only in the cloud. Make it available on this computer.`,
    not_read: (name: string) => `${name} is of a kind that the lake does not read.`,
    imported: (name: string) => `${name} was read.`,
  },
  leaveFolder: 'Leave alone',
  folderLeft: 'This folder is not watched any more. What came from it stays.',

  copies: 'Keep a copy of new files',
  copiesText: 'Later versions can then read them better.',
  copiesKept: (n: number, size: number) => `${plural(n, 'file')}, ${bytes(size)}, ${is(n)} kept now.`,

  sample: 'An example life is here.',
  sampleText: 'It would mix with your own days.',
  sampleName: 'The example life',
  nameless: 'No longer here',
  andMore: (name: string, others: number) => `${name} and ${count(others)} more`,
  remove: 'Remove it',
  removing: 'Removing…',
  sampleGone: 'The example life is gone.',

  // The first start, while the first files are read
  daysFound: (n: number) => (n ? `*${plural(n, 'day')}* found` : 'Looking for *your days*'),
  stroke: 'One row a year, one stroke for each day that was found.',
  exampleRibbon: 'An example life. Arrow keys ask about another day.',
  exampleMap: 'Map of an example life.',
}
