import { cancelIndexJob, indexJob, indexOverview, startIndexJob, type IndexAction, type IndexJob } from '../api/indexes'
import { lake } from './lake.svelte'
import { Polled } from './polled.svelte'

const OVERVIEW_INTERVAL = 10_000
const JOB_INTERVAL = 500

/** The Indexes page: the overview, which is reloaded rarely, and the latest job, which is followed closely. */
export class IndexesState {
  readonly overview = new Polled(() => this.#readOverview(), OVERVIEW_INTERVAL)
  job = $state.raw<IndexJob | undefined>()
  #starting = $state(false)
  /** Counts the jobs started here, so that an overview requested before one cannot replace it. */
  #started = 0

  /** Whether a job is running in any process. */
  get busy(): boolean {
    return this.#starting || this.job?.state === 'running' || Boolean(this.overview.latest?.running)
  }

  /** Keeps both up to date. Returns a function that stops it. */
  poll(): () => void {
    const stops = [this.overview.poll(), new Polled(() => this.#follow(), JOB_INTERVAL).poll()]
    return () => stops.forEach((stop) => stop())
  }

  async start(action: IndexAction, indexes: string[] = []): Promise<void> {
    if (this.busy) return
    this.#starting = true
    try {
      this.job = await startIndexJob(action, indexes)
      this.#started++
    } catch (e) {
      lake.report(e)
      await this.overview.load()
    }
    this.#starting = false
  }

  cancel(): void {
    if (this.job) cancelIndexJob(this.job.id).catch((e: unknown) => lake.report(e))
  }

  async #readOverview() {
    const started = this.#started
    const overview = await indexOverview()
    if (started === this.#started) this.job = overview.job ?? undefined
    return overview
  }

  async #follow(): Promise<void> {
    if (this.job?.state !== 'running') return
    const job = await indexJob(this.job.id)
    if (job.state === 'running') this.job = job
    else await this.overview.load()
  }
}
