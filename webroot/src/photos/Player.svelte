<script lang="ts">
  import { errorText } from '../api/http'
  import { mediaAccess } from '../api/photos'
  import { reasonOf } from '../logic/photos'
  import { w } from '../words'

  /** Plays a video or sound file. */
  let { id, label, isSound = false, poster = '' }: { id: string; label: string; isSound?: boolean; poster?: string } = $props()

  /** A URL that fails later than this may have expired, so a new one is tried; milliseconds. */
  const FRESH = 60_000
  let src = $state('')
  let problem = $state('')
  let signedAt = 0
  let resumeAt = 0

  async function sign(signal?: AbortSignal) {
    try {
      const access = await mediaAccess(id, signal)
      signedAt = Date.now()
      src = access.playbackUrl ?? access.url ?? ''
      problem = access.available && src ? '' : [reasonOf(access.code, access.reason ?? w.photos.cannotPlay), access.where && w.photos.wasAt(access.where)].filter(Boolean).join(' ')
    } catch (e) {
      if (!signal?.aborted) problem = errorText(e)
    }
  }
  $effect(() => {
    const stop = new AbortController()
    void sign(stop.signal)
    return () => stop.abort()
  })

  const handlers = {
    onerror(e: Event) {
      resumeAt = (e.currentTarget as HTMLMediaElement).currentTime
      if (Date.now() - signedAt > FRESH) void sign()
      else problem = w.photos.cannotPlay
    },
    onloadedmetadata(e: Event) {
      if (resumeAt) (e.currentTarget as HTMLMediaElement).currentTime = resumeAt
    },
  }
</script>

{#if problem}
  {#if poster}<img src={poster} alt="" />{/if}
  <p role="status" data-testid="cannot-play">{problem}</p>
{:else if src && isSound}
  <audio {src} controls preload="metadata" aria-label={label} {...handlers}></audio>
{:else if src}
  <video {src} poster={poster || undefined} controls autoplay playsinline aria-label={label} {...handlers}></video>
{/if}

<style>
  audio {
    width: 100%;
    max-width: 480px;
  }

  video,
  img {
    flex: 1;
    width: 100%;
    min-height: 0;
    object-fit: contain;
  }
</style>
