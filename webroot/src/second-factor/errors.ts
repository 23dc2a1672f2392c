import { ApiError } from '../api/http'
import { describePasswordError } from '../password/errors'
import { w } from '../words'

/** Whether a sign-in lacks only the code. */
export const isCodeNeeded = (error: unknown): boolean => error instanceof ApiError && error.code === 'second-factor-needed'

/** The message for an error of the second factor, in the page's language. Undefined for any other error. */
export function findCodeError(error: unknown): string | undefined {
  if (!(error instanceof ApiError)) return undefined
  const s = w.accounts.secondFactor
  return error.code === 'second-factor-limited' ? s.limited(Math.ceil((error.retryAfter ?? 60) / 60)) : s.errors[error.code ?? '']
}

/** The message for a refused code or password. */
export const describeError = (error: unknown): string => findCodeError(error) ?? describePasswordError(error)
