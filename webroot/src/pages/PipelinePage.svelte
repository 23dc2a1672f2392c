<script lang="ts">
  import { w } from '../words'
</script>

<div class="page"><h1>{w.settings.pipeline.title}</h1></div>
