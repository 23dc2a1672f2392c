import { changeZone, deleteZone, listZones, type Zone } from '../api/privacy-zones'
import { listShares } from '../api/shares'
import { places } from '../state/places.svelte'
import { Polled } from '../state/polled.svelte'
import { toasts } from '../state/toasts.svelte'
import { w } from '../words'
import { sharingError } from './errors'
import { zoneName } from './zones'

/** A change that reveals a zone and waits for confirmation. `links` is the number of active links, if it is known. */
interface Question {
  zone: Zone
  action: 'turn-off' | 'delete'
  links: number | undefined
}

const POLL_INTERVAL = 10_000

const countActiveLinks = (): Promise<number | undefined> => listShares().then((all) => all.filter((share) => !share.expired).length, () => undefined)

/** The privacy zones, and the changes that need no form. */
export class ZoneEditor {
  readonly list = new Polled(listZones, POLL_INTERVAL)
  question = $state.raw<Question | undefined>()

  get all(): Zone[] {
    return this.list.latest ?? []
  }

  /** Takes a zone as the server has just stored it. */
  put(stored: Zone): void {
    const index = this.all.findIndex((zone) => zone.id === stored.id)
    this.list.set(index < 0 ? [...this.all, stored] : this.all.with(index, stored))
  }

  /** Turns a zone on or off. It asks before turning one off, unless no link is active. */
  async toggle(zone: Zone): Promise<void> {
    const links = zone.enabled ? await countActiveLinks() : 0
    if (links === 0) await this.#enable(zone, !zone.enabled)
    else this.question = { zone, action: 'turn-off', links }
  }

  async askToDelete(zone: Zone): Promise<void> {
    this.question = { zone, action: 'delete', links: zone.enabled ? await countActiveLinks() : 0 }
  }

  /** Makes the change that was asked about. Returns whether the zone is gone. */
  async confirm({ zone, action }: Question): Promise<boolean> {
    if (action === 'turn-off') return this.#enable(zone, false).then(() => false)
    try {
      await deleteZone(zone.id)
    } catch (e) {
      this.#report(e)
      return false
    }
    this.list.set(this.all.filter((other) => other.id !== zone.id))
    toasts.info(w.sharing.zones.deleted(zoneName(zone, places.all)))
    return true
  }

  #enable(zone: Zone, enabled: boolean): Promise<void> {
    return changeZone(zone.id, { enabled }).then((stored) => this.put(stored), (e: unknown) => this.#report(e))
  }

  #report(e: unknown): void {
    toasts.error(sharingError(e))
    void this.list.load()
  }
}
