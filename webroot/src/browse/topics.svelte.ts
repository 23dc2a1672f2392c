import { listTopics, type Topic } from '../api/topics'
import { lake } from '../state/lake.svelte'

const KINDS: Record<Topic, string[]> = {
  music: ['watch'], films: ['watch'], web: ['web_visit', 'search'], posts: ['post'], notes: ['note'],
  appointments: ['event'], tasks: ['task'], purchases: ['purchase'], apps: ['app_use', 'install'],
}
const TOPICS = Object.keys(KINDS) as Topic[]

export const findTopic = (name: string | undefined): Topic | undefined => TOPICS.find((topic) => topic === name)

/**
 * The topics that have data. They are requested only when they are about to be shown, because that needs the search
 * index. Until then the summary stands in, which cannot tell music from films.
 */
class AvailableTopics {
  #known = $state.raw<{ key: string; topics: Topic[] } | undefined>()
  readonly #likely = $derived(TOPICS.filter((topic) => KINDS[topic].some((kind) => lake.summary?.features[kind])))
  readonly #key = $derived([lake.session?.account.name, ...this.#likely].join())

  get all(): Topic[] {
    return this.#known?.key === this.#key ? this.#known.topics : this.#likely
  }

  /** Call it in an effect, which then follows the lake's data. If the request fails, a topic's page reports why. */
  refresh = (): void => {
    void lake.dataVersion
    const key = this.#key
    listTopics().then(({ topics, indexing }) => (this.#known = indexing ? undefined : { key, topics }), () => (this.#known = undefined))
  }
}

export const availableTopics = new AvailableTopics()
