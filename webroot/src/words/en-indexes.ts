import type { Schemas } from '../schema'
import { bytes, count, decimal, plural } from './format'

const indexCount = (n: number) => plural(n, 'index', 'indexes')

/** The Indexes page. */
export const indexes = {
  title: 'Indexes',
  loading: 'Loading indexes…',
  retrying: (why: string) => `${why} Retrying automatically.`,
  asOf: (time: string, why: string) => `Last updated at ${time}. ${why}`,
  problems: (n: number) => `*Indexes:* ${plural(n, 'problem')}`,
  summary: (n: number, size: string) => `${indexCount(n)} take ${size}. The lake stays in use during checks and rebuilds.`,
  actions: { check: 'Check all', advise: 'Get advice', rebuild: 'Rebuild', add: 'Add', drop: 'Drop' },
  dropTitle: 'Drop this index?',
  dropText: (name: string) => `Queries that use ${name} may become slower. No data is deleted.`,

  running: { check: 'Checking…', advise: 'Analysing…', rebuild: 'Rebuilding…', add: 'Adding…', drop: 'Dropping…' },
  /** By the start of PostgreSQL's name for the phase. */
  phases: { 'building index': 'building', 'index validation': 'validating', waiting: 'waiting for other transactions' },
  elsewhere: 'Another process is running an index job.',
  cancel: 'Cancel',
  cancelled: 'The job was cancelled.',
  failed: 'The job failed.',
  checked: (n: number, problems: number) => `The last check covered ${indexCount(n)} and found ${problems ? plural(problems, 'problem') : 'no problems'}.`,
  advised: (n: number) => `The last analysis made ${n ? plural(n, 'recommendation') : 'no recommendations'}.`,
  finished: { rebuild: 'Rebuilt.', add: 'Added.', drop: 'Dropped.' },

  findings: 'Findings',
  severities: { problem: 'Needs repair', advice: 'Advice', note: 'Note' },
  /** The server's messages are English. Those with figures are repeated here for the local number format. */
  messages: {
    bloated: (f) => `About ${bytes(f['wasted_bytes'] ?? 0)} of its ${bytes(f['bytes'] ?? 0)} are empty. A rebuild frees them.`,
    slow_lookup: (f) => `Without this optional index, one lookup read ${count(f['rows'] ?? 0)} unneeded rows and took ${decimal((f['micros'] ?? 0) / 1000, 1)} ms.`,
  } as Partial<Record<string, (figures: Schemas['IndexFinding']['figures']) => string>>,

  statements: 'Database time',
  statementColumns: ['Statements', 'Calls', 'Mean', 'Total'],

  all: 'All indexes',
  filter: 'Filter indexes',
  noMatch: 'No index matches this filter.',
  order: 'Sort by',
  byName: 'Name',
  columns: { name: 'Index', size: 'Size', scans: 'Scans', bloat: 'Bloat', backlog: 'Backlog', status: 'Status' },
  types: { btree: 'B-tree', gist: 'R-tree (GiST)', hash: 'hash', map: 'map index', bitmap: 'bitmaps', text: 'full text', vector: 'vectors' } as Partial<Record<string, string>>,
  roles: { optional: 'optional index', custom: 'custom index' },
  statuses: { valid: 'Valid', available: 'Not added', building: 'Building', inactive: 'Inactive', missing: 'Missing', invalid: 'Invalid', changed: 'Changed', leftover: 'Leftover', corrupt: 'Corrupt' },
  since: (day: string) => `PostgreSQL has counted scans since ${day}. Bloat is the estimated share of wasted space. Backlog is the number of records not indexed yet.`,
  copy: 'Temporary copy of an index.',
  custom: 'Not created by the lake.',
  /** By index name. The server's purposes are English. */
  purposes: {} as Partial<Record<string, string>>,
}
