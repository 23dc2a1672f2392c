<script lang="ts">
  import { listFiles, listTags } from '../logic/note-parts'
  import { viewer } from '../photos/viewer.svelte'
  import { linkToDocument } from '../state/router.svelte'
  import { w } from '../words'

  /** The tags and attachments of an imported note. */
  let { attributes }: { attributes: Record<string, unknown> | undefined } = $props()

  const tags = $derived(listTags(attributes))
  const files = $derived(listFiles(attributes))
</script>

{#if attributes?.['locked']}<p class="dim">{w.entries.locked}</p>{/if}
{#if tags.length || files.length}
  <table class="facts"><tbody>
    {#if tags.length}<tr><th>{w.entries.tags}</th><td data-testid="note-tags"><bdi>{tags.join(', ')}</bdi></td></tr>{/if}
    {#if files.length}
      <tr>
        <th>{w.entries.attachments}</th>
        <td>
          {#each files as { name, document, media }, i (i)}
            <div>
              {#if document}<a class="link" href={linkToDocument(document)}><bdi>{name}</bdi></a>
              {:else if media}<button class="link" aria-haspopup="dialog" onclick={() => viewer.link(media)}><bdi>{name}</bdi></button>
              {:else}<bdi>{name}</bdi>{/if}
            </div>
          {/each}
        </td>
      </tr>
    {/if}
  </tbody></table>
{/if}

<style>
  td {
    overflow-wrap: anywhere;
  }

  button {
    text-align: start;
  }
</style>
