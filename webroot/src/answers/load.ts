import { type AnswerOutcome, fetchAnswer, type HistoryQuery } from '../api/answers'
import { Loaded } from '../mail/loaded.svelte'

/** Follows a question and the lake's data, and asks again while the index is behind. Call it while a component initialises. */
export function loadAnswer(getQuery: () => (HistoryQuery & { limit?: number }) | undefined): Loaded<AnswerOutcome> {
  return new Loaded<AnswerOutcome>({
    key: () => JSON.stringify(getQuery() ?? null),
    load: async (signal) => {
      const query = getQuery()
      return query ? fetchAnswer(query, signal) : {}
    },
    isPending: ({ unanswered }) => unanswered?.reason === 'indexing',
  })
}
