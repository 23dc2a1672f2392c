/** The guides of Add data to iCloud Photos, Outlook and notes. */
export const archiveGuides = {
  icloudPhotos: {
    name: 'iCloud Photos',
    steps: [
      'Sign in at privacy.apple.com and click *Request a copy of your data*.',
      'Select *iCloud Photos* and choose a maximum file size.',
      'Apple emails you when the copy is ready. Download all parts and drop them here, in any order, without extracting them.',
    ],
    about: 'Can take up to seven days. Includes dates, favourites and albums. Hidden and recently deleted photos are stored but not shown.',
  },
  outlook: {
    name: 'Outlook',
    steps: [
      'In classic Outlook for Windows, choose File › Open & Export › *Import/Export* › Export to a file › *Outlook Data File (.pst)*. Select your account and include its subfolders.',
      'Or on Outlook.com, go to Settings › General › Privacy and data › *Export mailbox*.',
      'Drop the *PST* file here. Single *MSG* files work too.',
    ],
    about: 'Takes minutes in Outlook and up to a few days on Outlook.com. Includes emails, appointments, contacts, tasks and notes. OST files and the Mac’s OLM files cannot be imported.',
  },
  appleNotes: {
    name: 'Apple Notes',
    steps: [
      'On a Mac, quit Notes. In Finder, choose Go › *Go to Folder* and enter *~/Library/Group Containers*.',
      'Copy the folder *group.com.apple.notes* to your desktop, compress the copy and drop the zip here.',
      'Without a Mac, back up your iPhone with *Encrypt local backup* turned off. In the backup’s folder *4f*, find the file whose name starts with *4f98687d* and drop it here.',
      'Or request *iCloud Notes* at privacy.apple.com and drop the ZIP file here. This copy has no tables.',
    ],
    about: 'Takes a few minutes, or up to seven days from Apple. Locked notes keep only their title, and deleted notes are left out. An iPhone backup may lack notes that are stored in iCloud.',
  },
  evernote: {
    name: 'Evernote',
    steps: [
      'In the Evernote app for Windows or Mac, right-click a notebook and choose *Export notebook*.',
      'Choose the format *ENEX* and include all note attributes.',
      'Repeat this for each notebook, and drop the files here.',
    ],
    about: 'Available immediately. Includes tags, locations and attachments. Encrypted text is left out, so decrypt it before you export.',
  },
}
