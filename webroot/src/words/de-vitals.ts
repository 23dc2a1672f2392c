import type { vitals as en } from './en-vitals'

export const vitals: typeof en = {}
