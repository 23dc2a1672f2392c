/** How maps request tiles from the API. */
interface Credentials {
  headers(): Record<string, string>
  /** Sees each response, and returns it. */
  observe(response: Response): Response
}

/** Those of the session, or of a visitor's link. Maps have none of their own, so that the visitor's page never reads a session. */
export let credentials: Credentials = { headers: () => ({}), observe: (response) => response }

export function setMapCredentials(given: Partial<Credentials>): void {
  credentials = { ...credentials, ...given }
}
