<script lang="ts">
  import { w } from '../words'
</script>

<div class="page"><h1>{w.settings.alerts.title}</h1></div>
