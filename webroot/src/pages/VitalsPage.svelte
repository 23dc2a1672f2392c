<script lang="ts">
  import { w } from '../words'
</script>

<div class="page"><h1>{w.pages.vitals}</h1></div>
