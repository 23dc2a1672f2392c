import { ApiError, errorText } from '../api/http'
import { describePasswordError } from '../password/errors'
import { w } from '../words'

/** Thrown when the user closes the question for the password. */
export class Cancelled extends Error {}

/** The requests of one section: one at a time, with the last failure in the page's language where it has words. */
export class Attempt {
  isBusy = $state(false)
  problem = $state('')
  /** The server's own explanation, in English, where it says more. */
  detail = $state('')

  /** Returns whether the action has succeeded. */
  async run(action: () => Promise<unknown>): Promise<boolean> {
    if (this.isBusy) return false
    ;[this.isBusy, this.problem, this.detail] = [true, '', '']
    try {
      await action()
      return true
    } catch (e) {
      if (!(e instanceof Cancelled)) this.fail(e)
      return false
    } finally {
      this.isBusy = false
    }
  }

  /** Shows a failure. */
  fail(error: unknown): void {
    const code = (error instanceof ApiError && error.code) || ''
    const { errors, errorsWithDetail } = w.settings.backup
    this.problem = errors[code] ?? errorsWithDetail[code] ?? describePasswordError(error)
    this.detail = code in errorsWithDetail ? errorText(error) : ''
  }
}
