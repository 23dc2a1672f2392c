/** The checklist of the first run. */
export const checklist = {
  title: 'Getting started',
  progress: (done: number, all: number) => `${done} of ${all} done`,
  steps: {
    profile: { name: 'Choose a name and a password', text: 'Then you can sign in on any device.' },
    name: { name: 'Choose a name', text: 'It is shown in the menu.' },
    password: { name: 'Choose a password', text: 'Then you can sign in on any device.' },
    files: { name: 'Import your files', text: 'Exports, photos and documents.' },
    phone: { name: 'Track your phone', text: 'New days then arrive by themselves.' },
    connections: { name: 'Sync email and calendar', text: 'New items arrive every hour.' },
    backup: { name: 'Back up to another disk', text: 'Choose a disk or a bucket, and save your key.' },
  },
  immich: 'Photos in Immich?',
  done: 'done',
  dismiss: 'Dismiss the checklist',
  dismissed: 'Checklist dismissed. You can show it again in Settings.',
  isDismissed: 'The checklist is dismissed.',
  isFinished: 'You have completed all steps.',
  show: 'Show the checklist',
}
