import { ApiError, errorText } from '../api/http'
import { w } from '../words'

/** What to show for a failed request about links or zones, in the page's language if its code is known. */
export const sharingError = (e: unknown): string => (e instanceof ApiError && w.sharing.errors[e.code ?? '']) || errorText(e)
