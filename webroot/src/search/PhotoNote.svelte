<script lang="ts">
  import type { Row } from '../logic/search-rows'
  import { w } from '../words'

  interface Props {
    rows: Row[]
    /** Whether Immich is searching the same words in the pictures. */
    searchesPictures: boolean
  }
  /** Why some photos were found for the words of a search, and what is not searched. */
  let { rows, searchesPictures }: Props = $props()

  const s = w.search.photos
  const sentences = $derived([rows.some((row) => !row.isGuess) && s.byWords, rows.some((row) => row.isGuess) && s.byGuess, !searchesPictures && s.notByPicture])
</script>

<p class="dim small" data-testid="photo-note">{sentences.filter(Boolean).join(' ')}</p>

<style>
  p {
    padding-top: var(--s12);
  }
</style>
