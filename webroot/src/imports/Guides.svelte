<script lang="ts">
  import Archive from '@lucide/svelte/icons/archive'
  import Bike from '@lucide/svelte/icons/bike'
  import ChevronDown from '@lucide/svelte/icons/chevron-down'
  import ChevronRight from '@lucide/svelte/icons/chevron-right'
  import Film from '@lucide/svelte/icons/film'
  import Globe from '@lucide/svelte/icons/globe'
  import HeartPulse from '@lucide/svelte/icons/heart-pulse'
  import Image from '@lucide/svelte/icons/image'
  import Mail from '@lucide/svelte/icons/mail'
  import MapPin from '@lucide/svelte/icons/map-pin'
  import Megaphone from '@lucide/svelte/icons/megaphone'
  import MessageCircle from '@lucide/svelte/icons/message-circle'
  import Music from '@lucide/svelte/icons/music'
  import NotebookText from '@lucide/svelte/icons/notebook-text'
  import Route from '@lucide/svelte/icons/route'
  import ShoppingBag from '@lucide/svelte/icons/shopping-bag'
  import Ticket from '@lucide/svelte/icons/ticket'
  import Wallet from '@lucide/svelte/icons/wallet'
  import Rich from '../parts/Rich.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  /** Where people find their data, step by step for each source that the lake can read. */
  const g = w.add.guides
  const guides = [
    { icon: MapPin, ...g.android }, { icon: MapPin, ...g.iphone }, { icon: Archive, ...g.takeout }, { icon: Image, ...g.photos }, { icon: Image, ...g.icloudPhotos },
    { icon: Mail, ...g.mail }, { icon: Mail, ...g.outlook }, { icon: NotebookText, ...g.appleNotes }, { icon: NotebookText, ...g.evernote },
    ...[g.whatsappAndroid, g.whatsappIphone, g.messenger, g.instagram, g.imessage, g.sms, g.telegram, g.googleChat].map((guide) => ({ icon: MessageCircle, ...guide })),
    { icon: Megaphone, ...g.x }, { icon: Megaphone, ...g.posts }, ...[g.spotify, g.listenbrainz, g.lastfm].map((guide) => ({ icon: Music, ...guide })), { icon: Film, ...g.netflix },
    ...[g.chrome, g.firefox, g.safari].map((guide) => ({ icon: Globe, ...guide })), ...[g.apple, g.samsung, g.fitbit].map((guide) => ({ icon: HeartPulse, ...guide })),
    ...[g.bank, g.paypal, g.revolut].map((guide) => ({ icon: Wallet, ...guide })), { icon: ShoppingBag, ...g.amazon }, { icon: Ticket, ...g.wallet },
    { icon: Bike, ...g.strava }, { icon: Bike, ...g.garmin }, { icon: MapPin, ...g.polarsteps }, { icon: MapPin, ...g.swarm }, { icon: Route, ...g.owntracks },
    { icon: Route, ...g.dawarich }, { icon: Route, ...g.gpslogger }, { icon: Route, ...g.tracks },
  ]
  /** The guide that the URL names. */
  const linked = Object.entries(g).find(([key]) => key === router.route.options?.['guide'])?.[1].name
  let open = $state<string | undefined>(linked ?? g.android.name)

  function reveal(button: HTMLElement) {
    button.parentElement?.scrollIntoView({ block: 'center' })
    button.focus({ preventScroll: true })
  }
</script>

<h2 id="where">{w.add.where}</h2>
<div class="rows">
  {#each guides as { icon: Icon, name, steps, about } (name)}
    <section>
      <button aria-expanded={open === name} onclick={() => (open = open === name ? undefined : name)} {@attach name === linked && reveal}>
        <Icon size={20} strokeWidth={1.75} aria-hidden="true" />{name}
        {#if open === name}<ChevronDown size={18} strokeWidth={1.75} aria-hidden="true" />{:else}<ChevronRight size={18} strokeWidth={1.75} aria-hidden="true" />{/if}
      </button>
      {#if open === name}
        <ol>{#each steps as step, i (step)}<li><span class="dim num" aria-hidden="true">{i + 1}</span><span><Rich text={step} /></span></li>{/each}</ol>
        <p class="dim">{about}</p>
      {/if}
    </section>
  {/each}
</div>

<style>
  h2 {
    margin: var(--s12) 0 var(--s8);
  }

  button {
    display: grid;
    grid-template-columns: 20px 1fr auto;
    align-items: center;
    gap: var(--s12);
    width: 100%;
    height: 48px;
    padding: 0;
    border: 0;
    background: none;
    text-align: start;
    cursor: pointer;
  }

  [aria-expanded='true'] {
    font-weight: 620;
  }

  ol,
  p {
    padding: 0 0 var(--s12) 32px;
  }

  li {
    display: grid;
    grid-template-columns: 24px 1fr;
    padding: var(--s4) 0;
  }
</style>
