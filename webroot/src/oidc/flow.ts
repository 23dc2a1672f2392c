import { ApiError, errorText, generations, secret } from '../api/http'
import { completeLink, completeSignIn, type Purpose, startFlow } from '../api/oidc'
import { shardOrigin } from '../logic/shard-link'
import { w } from '../words'

/** The path of the redirect URI. */
export const CALLBACK_PATH = '/oidc-callback'

/** The query with which one shard asks another to start the sign-in again. */
export const CONTINUE = '?continue'

const FLOW_KEY = 'lake-oidc-flow'
const LINKED_KEY = 'lake-oidc-linked'
const SECRET_BYTES = 32

/** A trip to the provider. */
export interface Flow {
  purpose: Purpose
  /** The hash of the page to return to. */
  hash: string
  /** Whether another shard has sent the browser here. It is never sent on a second time. */
  isContinued?: boolean
}

type StartedFlow = Flow & { secret: string }

/** A sign-in that ends on the current page. The hash of a sign-in link is not kept. */
export const signInFlow = (): Flow => ({ purpose: 'sign-in', hash: location.hash.startsWith('#/') ? location.hash : '' })

/** Returns the provider's URL for a flow. Its secret stays in the session storage, which only this tab and origin can read. */
export async function prepare(flow: Flow): Promise<string> {
  const random = Array.from(crypto.getRandomValues(new Uint8Array(SECRET_BYTES)), (byte) => byte.toString(16).padStart(2, '0')).join('')
  const url = await startFlow(flow.purpose, random)
  sessionStorage.setItem(FLOW_KEY, JSON.stringify({ ...flow, secret: random }))
  return url
}

function take(key: string): string | undefined {
  const value = sessionStorage.getItem(key) ?? undefined
  sessionStorage.removeItem(key)
  return value
}

/** The flow that this tab has started. It can be completed only once. */
export const takeFlow = (): StartedFlow | undefined => JSON.parse(take(FLOW_KEY) ?? 'null') ?? undefined

/** Whether this page has just come back from linking an identity. */
export const takeLinked = (): boolean => !!take(LINKED_KEY)

/** Completes a flow with the query that the provider has returned. Returns the URL to open next. */
export async function complete(flow: StartedFlow | undefined, query: URLSearchParams): Promise<string> {
  const [state, code, error] = [query.get('state'), query.get('code'), query.get('error')]
  if (flow && error) throw new Error(error === 'access_denied' ? w.oidc.denied : w.oidc.refused(error.replace(/\W/g, '').slice(0, 50)))
  if (!flow || !state || !code) throw new Error(w.oidc.faults['oidc-state-wrong'])
  const callback = { secret: flow.secret, state, code }
  try {
    if (flow.purpose === 'link') sessionStorage.setItem(LINKED_KEY, (await completeLink(callback)).id)
    else {
      secret.keep(await completeSignIn(callback))
      generations.reset()
    }
    return `/${flow.hash}`
  } catch (e) {
    const home = e instanceof ApiError && e.code === 'shard-elsewhere' && !flow.isContinued ? shardOrigin(e.url) : undefined
    if (!home) throw e
    return `${home}${CALLBACK_PATH}${CONTINUE}${flow.hash}`
  }
}

/** A failure as the page shows it. `detail` is the server's English explanation for the administrator. */
export interface Failure {
  text: string
  code?: string
  detail?: string
}

export function describeFailure(e: unknown): Failure {
  if (!(e instanceof ApiError) || !e.code) return { text: errorText(e) }
  const texts: Record<string, string> = { ...w.oidc.faults, 'account-disabled': w.accounts.isDisabled }
  const isProviderFault = e.code === 'oidc-failed' || e.code === 'oidc-unreachable'
  return { text: texts[e.code] ?? e.message, code: e.code, detail: isProviderFault ? e.message : undefined }
}
