import type { traces as english } from './en-traces'

export const traces: typeof english = {
  title: 'Traces',
}
