import { setChecklistDismissed } from '../api/accounts'
import { backupStatus } from '../api/backups'
import { listConnections } from '../api/connections'
import { passwordStatus } from '../api/password'
import { devices } from '../state/devices.svelte'
import { imports } from '../state/imports.svelte'
import { lake } from '../state/lake.svelte'
import { toasts } from '../state/toasts.svelte'
import { w } from '../words'

export interface Step {
  key: keyof typeof w.settings.checklist.steps
  href: string
  isDone: boolean
}

/** What the steps need beyond the state that every page has. */
interface Facts {
  hasPassword: boolean
  hasConnection: boolean
  hasBackup: boolean
}

/** The checklist of the first run. Only whether it is dismissed is stored; its steps follow the account's data. */
class Checklist {
  #facts = $state.raw<Facts | undefined>()

  /** False also while the server cannot say. */
  get isOpen(): boolean {
    return lake.session?.checklistDismissed === false
  }

  /** Undefined until they are loaded. Members have a name from their invitation, and cannot make backups. */
  get steps(): Step[] | undefined {
    const { session } = lake
    if (!this.#facts || !session || !imports.loaded || !devices.all) return undefined
    const { hasPassword, hasConnection, hasBackup } = this.#facts
    const hasName = !lake.isOwner || !!session.account.displayName
    const hasFiles = imports.finished.some(({ ledger }) => ledger && !ledger.sample && ledger.status !== 'undone' && ledger.stored + ledger.duplicate > 0)
    const steps: Step[] = [
      { key: session.open ? 'name' : lake.isOwner ? 'profile' : 'password', href: '#/settings/account', isDone: hasName && (session.open || hasPassword) },
      { key: 'files', href: '#/add', isDone: hasFiles },
      { key: 'phone', href: '#/devices', isDone: devices.all.some((device) => device.own && device.lastMessage) },
      { key: 'connections', href: '#/settings/connections', isDone: hasConnection },
    ]
    return lake.isOwner ? [...steps, { key: 'backup', href: '#/settings/backup', isDone: hasBackup }] : steps
  }

  get isFinished(): boolean {
    return !!this.steps?.every((step) => step.isDone)
  }

  get progress(): string {
    return this.steps ? w.settings.checklist.progress(this.steps.filter((step) => step.isDone).length, this.steps.length) : ''
  }

  /** A failure is not reported, because nobody asked for the checklist. It keeps its last state. */
  async load(): Promise<void> {
    const asked = Promise.all([lake.session?.open ? undefined : passwordStatus(), listConnections(), lake.isOwner ? backupStatus().catch(() => undefined) : undefined])
    const found = await asked.catch(() => undefined)
    if (!found) return
    const [password, { connections }, backups] = found
    this.#facts = {
      hasPassword: !!password?.changed,
      hasConnection: connections.some(({ synced, state }) => synced && state !== 'removed'),
      hasBackup: !!backups && (backups.declined || (backups.keyConfirmed && !!backups.last?.encrypted)),
    }
  }

  /** Call it while a component is created. A finished checklist dismisses itself, so that later visits make no requests for it. */
  follow(): void {
    const isOpen = $derived(this.isOpen)
    const isOver = $derived(this.isOpen && this.isFinished)
    $effect(() => {
      if (isOpen) void this.load()
    })
    $effect(() => {
      if (isOver) void this.setDismissed(true)
    })
  }

  async dismiss(): Promise<void> {
    if (await this.setDismissed(true)) toasts.info(w.settings.checklist.dismissed, { label: w.undo, run: () => void this.setDismissed(false) })
  }

  /** Returns whether it was saved. */
  async setDismissed(dismissed: boolean): Promise<boolean> {
    try {
      const saved = await setChecklistDismissed(dismissed)
      if (lake.session) lake.session = { ...lake.session, checklistDismissed: saved.dismissed }
      return true
    } catch (e) {
      lake.report(e)
      return false
    }
  }
}

export const checklist = new Checklist()
