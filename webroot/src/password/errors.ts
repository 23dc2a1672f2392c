import { ApiError, errorText } from '../api/http'
import { w } from '../words'

/** The message for a refused password, in the page's language. */
export function describePasswordError(error: unknown): string {
  if (!(error instanceof ApiError)) return errorText(error)
  if (error.code === 'account-disabled') return w.accounts.isDisabled
  if (error.code === 'rate-limited') return w.accounts.password.limited(Math.ceil((error.retryAfter ?? 60) / 60))
  return w.accounts.password.errors[error.code ?? ''] ?? error.message
}
