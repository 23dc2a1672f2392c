import * as api from '../api/devices'
import { errorText } from '../api/http'
import { located, moved } from '../logic/live'
import { nameLiveSources } from '../logic/sources'

const TICK = 15_000
const POLL_INTERVAL = 3000

/** The devices that send live, and where they are. */
class Devices {
  all = $state.raw<api.LiveDevice[] | undefined>()
  address = $state.raw<api.Address | undefined>()
  /** The time in milliseconds, fine enough for "2 minutes ago". */
  now = $state(Date.now())
  readonly located = $derived(located(this.all ?? [], this.now))
  /** The device that tells where the person is, if one has lately. */
  readonly carried = $derived(this.located.find((d) => d.own))
  readonly here = $derived(this.carried?.position)
  /** The sources that tell where somebody else is. */
  readonly others = $derived(this.all?.filter((d) => !d.own).map((d) => d.feed) ?? [])
  /** Why the list could not be polled; empty once it has arrived. */
  error = $state('')
  /** Positions that came while the list was on its way, by device. */
  #meanwhile = new Map<string, api.PositionFrame>()
  #queue: Promise<unknown> = Promise.resolve()

  constructor() {
    setInterval(() => (this.now = Date.now()), TICK)
  }

  /** Whether messages keep coming. */
  get areSending(): boolean {
    return !!this.all?.some((d) => d.lastMessage && Date.now() - Date.parse(d.lastMessage) < TICK)
  }

  find(id: string | null | undefined): api.LiveDevice | undefined {
    return this.all?.find((d) => d.id === id)
  }

  load(): Promise<void> {
    return this.after(async () => {})
  }

  /** Changes something and loads the list again. One waits for the other, so that no old answer replaces a new one. */
  after<T>(change: () => Promise<T>): Promise<T> {
    const done = this.#queue.then(async () => {
      const result = await change()
      this.#meanwhile.clear()
      const found = await api.list()
      nameLiveSources(found.devices)
      this.all = found.devices
      this.error = ''
      this.address = found.address
      this.now = Date.now()
      for (const frame of this.#meanwhile.values()) this.receive(frame)
      return result
    })
    this.#queue = done.catch(() => {})
    return done
  }

  receive(frame: api.PositionFrame): void {
    this.#meanwhile.set(frame.device, frame)
    this.all = this.all?.map((d) => (d.id === frame.device ? moved(d, frame, Date.now()) : d))
  }

  /** Keeps the list fresh until the result is called: no frame tells of silence or of a rejected message. */
  poll(): () => void {
    let loading: Promise<unknown> | undefined
    const load = () => document.hidden || (loading ??= this.load().catch((e: unknown) => (this.error = errorText(e))).then(() => (loading = undefined)))
    const timer = setInterval(load, POLL_INTERVAL)
    void load()
    return () => clearInterval(timer)
  }
}

export const devices = new Devices()
