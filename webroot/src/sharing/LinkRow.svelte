<script lang="ts">
  import type { Share } from '../api/shares'
  import Trouble from '../devices/Trouble.svelte'
  import { dateTime } from '../words/format'
  import { ago } from '../logic/live'
  import { devices } from '../state/devices.svelte'
  import { w } from '../words'
  import { daysText, linkName } from './links'

  /** One link in the list: what it shows, until when, and when it was last opened. */
  let { share, onpreview, onrevoke }: { share: Share; onpreview: () => void; onrevoke: () => void } = $props()
  const s = w.sharing.list

  const name = $derived(linkName(share))
  const content = $derived(share.kind === 'live' ? [share.device ? (devices.find(share.device)?.name ?? share.device) : w.family.newest] : [share.album_name ?? daysText(share), s.photos(share.photos)])
  const facts = $derived([w.sharing.kinds[share.kind], ...content, ...(share.hidden_places.length ? [s.hiddenPlaces(share.hidden_places.length)] : []), share.password ? s.password : s.noPassword].filter((fact) => fact && fact !== name))
  const ending = $derived(share.expired ? s.remove : s.revoke)
</script>

<li data-testid="share-link">
  <div>
    <p class={{ dim: share.expired }}><b><bdi>{name}</bdi></b></p>
    <p class="dim">{facts.join(' · ')}</p>
    <p class="dim">{(share.expired ? s.expired : s.expires)(dateTime(share.expires))} · {share.last_used ? s.used(ago(share.last_used, devices.now)) : s.unused}</p>
    {#if share.kind === 'album' && !share.album_name && !share.expired}<Trouble>{w.sharing.album.gone}</Trouble>{/if}
    {#if share.chat_photos && !share.expired}<Trouble>{s.chatPhotos(share.chat_photos)}</Trouble>{/if}
  </div>
  <p class="tools">
    {#if !share.expired}<button class="button" aria-label="{w.sharing.preview}: {name}" onclick={onpreview}>{w.sharing.preview}</button>{/if}
    <button class="button bad" aria-label="{ending}: {name}" onclick={onrevoke}>{ending}</button>
  </p>
</li>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s8) var(--s16);
    padding: var(--s12) 0;
  }

  div {
    flex: 1 1 300px;
    overflow-wrap: anywhere;
  }

  .tools {
    display: flex;
    gap: var(--s8);
  }
</style>
