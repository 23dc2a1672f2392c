<script lang="ts">
  import { ApiError, errorText } from '../api/http'
  import { type Conversion, convert, mediaAccess } from '../api/photos'
  import { percentText } from '../words/format'
  import { accessProblem, playTime, reasonOf } from '../logic/photos'
  import { w } from '../words'

  interface Props {
    id: string
    label: string
    isSound?: boolean
    poster?: string
    /** The length of the video, if it is known. */
    seconds?: number | undefined
    /** Makes it play the video of a live or motion photo, and is called at its end. */
    onmotionend?: () => void
  }
  /** Plays a video or sound file. The lake converts a video that the browser cannot decode. */
  let { id, label, isSound = false, poster = '', seconds, onmotionend }: Props = $props()

  /** A URL that fails later than this may have expired, so a new one is tried; milliseconds. */
  const FRESH = 60_000
  const FORMAT = document.createElement('video').canPlayType('video/mp4; codecs="avc1.64001f, mp4a.40.2"') ? 'mp4' : 'webm'
  let src = $state('')
  let problem = $state('')
  let conversion = $state.raw<Conversion | undefined>()
  let isConverted = false
  let signedAt = 0
  let resumeAt = 0
  let stop: AbortController

  const done = $derived(conversion?.seconds ?? 0)

  async function load(signal: AbortSignal) {
    try {
      // Each request waits for the conversion for most of a second.
      if (isConverted) {
        conversion = { queued: false, seconds: 0 }
        while (conversion) conversion = await convert(id, FORMAT, signal)
      }
      const access = await mediaAccess(id, signal)
      const url = isConverted ? access.convertedUrl && `${access.convertedUrl}&to=${FORMAT}` : onmotionend ? access.motionUrl : (access.playbackUrl ?? access.url)
      signedAt = Date.now()
      src = url ?? ''
      problem = access.available && src ? '' : accessProblem(access)
    } catch (e) {
      if (signal.aborted) return
      problem = e instanceof ApiError && e.code !== 'media-unsupported' ? reasonOf(e.code, errorText(e)) : w.photos.cannotPlay
    }
    conversion = undefined
  }
  $effect(() => {
    const own = (stop = new AbortController())
    isConverted = false
    void load(own.signal)
    return () => own.abort()
  })

  function fallBack() {
    if (isSound || isConverted) return void (problem = w.photos.cannotPlay)
    isConverted = true
    src = ''
    void load(stop.signal)
  }

  const handlers = {
    onerror(e: Event) {
      resumeAt = (e.currentTarget as HTMLMediaElement).currentTime
      if (Date.now() - signedAt > FRESH) void load(stop.signal)
      else fallBack()
    },
    onloadedmetadata({ currentTarget: element }: Event) {
      // A browser that lacks the video's codec plays its sound over a black picture.
      if (element instanceof HTMLVideoElement && !element.videoWidth) fallBack()
      else if (resumeAt) (element as HTMLMediaElement).currentTime = resumeAt
    },
    onended: () => onmotionend?.(),
  }
</script>

{#if problem || conversion}
  {#if poster}<img src={poster} alt="" />{/if}
  {#if problem}
    <p role="status" data-testid="cannot-play">{problem}</p>
  {:else}
    <p class="num" data-testid="converting">{conversion?.queued ? w.photos.queued : w.photos.converting(!done ? '' : seconds ? percentText(Math.min(99, (100 * done) / seconds)) : playTime(done))}</p>
  {/if}
{:else if src && isSound}
  <audio {src} controls preload="metadata" aria-label={label} {...handlers}></audio>
{:else if src}
  <video {src} poster={poster || undefined} controls={!onmotionend} autoplay playsinline aria-label={label} {...handlers}></video>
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
