import type { indexes as english } from './en-indexes'

export const indexes: typeof english = {
  title: 'Indizes',
}
