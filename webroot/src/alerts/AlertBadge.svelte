<script lang="ts">
  /** Links to the Alerts page while an alert is firing. */
</script>
