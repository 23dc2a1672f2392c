import type { Index, IndexFix } from '../api/indexes'

export type Order = 'bytes' | 'scans' | 'name'

/** The changes that the server accepts for an index. */
export function actionsFor({ role, status, type }: Index): IndexFix[] {
  if (status === 'building' || type === 'bitmap') return []
  if (status === 'available') return ['add']
  if (status === 'leftover') return ['drop']
  return role === 'required' ? ['rebuild'] : ['rebuild', 'drop']
}

/** The indexes that have every word of a filter, in an order. Optional ones that are not added come first, so that they are seen. */
export function arrange(indexes: Index[], filter: string, order: Order, purpose: (index: Index) => string): Index[] {
  const words = filter.toLowerCase().split(/\s+/)
  const matches = (index: Index) => {
    const text = `${index.name} ${index.table} ${index.type} ${purpose(index)}`.toLowerCase()
    return words.every((word) => text.includes(word))
  }
  const rank = (index: Index) => (order === 'name' ? 0 : index.status === 'available' ? Number.MAX_VALUE : (index[order] ?? 0))
  return indexes.filter(matches).sort((a, b) => rank(b) - rank(a) || a.name.localeCompare(b.name))
}
