<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity'
  import { photoDays, photoPage } from '../api/photos'
  import { w } from '../words'
  import { Loaded } from './loaded.svelte'
  import PhotoSection from './PhotoSection.svelte'

  const isPhone = new MediaQuery('max-width: 700px')
  const columns = $derived(isPhone.current ? 3 : 6)
  const recent = new Loaded(() => 2 * columns, async (limit, signal) => {
    const [{ total }, dated] = await Promise.all([photoDays({}, signal), photoPage({ limit }, signal)])
    return { total, photos: dated.length ? dated : await photoPage({ limit, undated: true }, signal) }
  })
</script>

{#if recent.value}<PhotoSection title={w.photos.recent} {...recent.value} filter={{}} {columns} />{/if}
