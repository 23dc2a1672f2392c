<script lang="ts">
  import { w } from '../words'
</script>

<div class="page"><h1>{w.pages.photos}</h1></div>
