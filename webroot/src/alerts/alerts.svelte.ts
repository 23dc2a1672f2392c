import { type Alert, alertOverview } from '../api/alerts'
import { errorText } from '../api/http'
import { nameSource } from '../logic/coverage'
import { Polled } from '../state/polled.svelte'
import { toasts } from '../state/toasts.svelte'

/** As often as the server evaluates the rules. */
const INTERVAL = 30_000

/** Shared by the page and the badge, so that they agree. */
export const overview = new Polled(alertOverview, INTERVAL)

/** Reads the facts of an alert, with the names of sources in the page's language. */
export function readFacts({ parameters }: Alert): Alert['parameters'] {
  const english = parameters.sources ? parameters.names.split(', ') : []
  const ids = parameters.sources?.split(', ') ?? []
  return ids.length === english.length ? { ...parameters, names: ids.map((id, index) => nameSource(id, english[index])).join(', ') } : parameters
}

/** The alerts in these states, critical ones first, and otherwise the newest. */
export const alertsIn = (...states: Alert['state'][]): Alert[] =>
  (overview.latest?.alerts ?? []).filter((alert) => states.includes(alert.state)).sort((a, b) => a.severity.localeCompare(b.severity))

/** Makes a change, shows its error if it fails, and reloads. Returns whether it succeeded. */
export async function change(action: () => Promise<unknown>): Promise<boolean> {
  try {
    await action()
    return true
  } catch (e) {
    toasts.error(errorText(e))
    return false
  } finally {
    await overview.load()
  }
}
