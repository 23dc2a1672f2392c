import { plural } from './format'

/** The Traces page. */
export const traces = {
  title: 'Traces',
  loading: 'Loading traces…',
  off: 'Tracing is turned off. Set lake.traces to true and restart the lake to turn it on.',
  lead: (slow: string) => `Recent requests that failed or took ${slow} or more, and recent imports. They are kept until this server restarts.`,
  show: 'Show',
  all: 'All',
  reasons: { slow: 'Slow', failed: 'Failed', import: 'Import' },
  none: 'Nothing has been recorded yet.',
  unavailable: 'This trace is not available',
  spans: 'Steps',
  startsAfter: (time: string) => `Starts after ${time}`,
  notEnded: 'unfinished',
  omitted: (n: number) => `Not shown: ${plural(n, 'later step')}. The OTLP export includes all steps.`,
  logs: 'Log entries of this trace',
}
