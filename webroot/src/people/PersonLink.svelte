<script lang="ts">
  import { href } from '../state/router.svelte'
  import { PersonName } from './person-name.svelte'

  /** A link to a person of whom only the ID is known. */
  let { id }: { id: string } = $props()
  const name = new PersonName(() => id)
</script>

<a class="link" href={href('people', id)}><bdi>{name.text}</bdi></a>
