<script lang="ts">
  import { beginSetup, turnOn } from '../api/second-factor'
  import CopyValue from '../parts/CopyValue.svelte'
  import QrCode from '../parts/QrCode.svelte'
  import { w } from '../words'
  import ConfirmationForm from './ConfirmationForm.svelte'
  import { describeError } from './errors'

  /** Shows a new secret for the authenticator app, and turns the second factor on. `ondone` gets the recovery codes. */
  let { ondone, oncancel }: { ondone: (codes: string[]) => void; oncancel?: () => void } = $props()
  const s = w.accounts.secondFactor
</script>

{#await beginSetup()}
  <div class="skeleton"></div>
{:then { secret, uri, qr }}
  <p tabindex="-1" {@attach (intro) => intro.focus()}>{s.scan} <a class="link" href={uri}>{s.openApp}</a></p>
  <QrCode rows={qr} label={s.qr} widest={240} />
  <dl data-testid="second-factor-secret"><CopyValue label={s.secret} value={secret} shown={secret.replace(/(.{4})(?!$)/g, '$1 ')} /></dl>
  <p class="small dim">{s.signsOut}</p>
  <ConfirmationForm action={s.turnOn} isSetup onconfirm={(confirmation) => turnOn(confirmation).then(ondone)} {oncancel} />
{:catch failure}
  <p class="wrong" role="alert">{describeError(failure)}</p>
  {#if oncancel}<p><button class="button" onclick={oncancel} {@attach (button) => button.focus()}>{w.cancel}</button></p>{/if}
{/await}

<style>
  p {
    outline: 0;
  }

  .skeleton {
    height: 240px;
  }
</style>
