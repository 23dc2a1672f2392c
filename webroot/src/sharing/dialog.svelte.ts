import type { SharedAlbum, SharedDays, SharedLive } from '../api/shares'

/** What the share dialog starts with. */
export type ShareSubject = (SharedDays & { title?: string }) | (SharedAlbum & { name: string }) | SharedLive

/** The share dialog belongs to no page, so that a page that reloads cannot take away a URL that is shown only once. */
class ShareDialogState {
  /** Undefined while the dialog is closed. */
  subject = $state.raw<ShareSubject | undefined>()
}

export const shareDialog = new ShareDialogState()
