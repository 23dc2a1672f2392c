import type { photos as en } from './en-photos'

export const photos: typeof en = {}
