<script lang="ts">
  import { weekdayName } from '../words/format'
  import { locale } from '../words/locale'
  import Choice from '../parts/Choice.svelte'
  import { look } from '../state/look.svelte'
  import { w } from '../words'
  import Section from './Section.svelte'

  /** How the page looks and writes, in this browser. */
  const s = w.settings
  /** 4 January 1970 was a Sunday. */
  const FIRST_SUNDAY = 3
  const weekdays = [1, 6, 0].map((d) => [d, weekdayName(FIRST_SUNDAY + d)] as const)
</script>

<Section title={s.look}>
  <div class="line"><span>{s.theme}</span><Choice label={s.theme} value={look.chosen.theme} options={[[undefined, s.themes.system], ['light', s.themes.light], ['dark', s.themes.dark]]} onchoose={(theme) => look.choose({ theme })} /></div>
  <div class="line"><span>{s.language}</span><Choice label={s.language} value={look.chosen.language} options={[[undefined, s.likeBrowser], ['en', 'English'], ['de', 'Deutsch']]} onchoose={(language) => look.choose({ language })} /></div>
  <div class="line"><span>{s.distances}</span><Choice label={s.distances} value={locale.miles} options={[[false, s.kilometres], [true, s.miles]]} onchoose={(miles) => look.choose({ miles })} /></div>
  <div class="line"><span>{s.clock}</span><Choice label={s.clock} value={locale.hour12} options={[[false, s.hours24], [true, s.hours12]]} onchoose={(hour12) => look.choose({ hour12 })} /></div>
  <div class="line"><span>{s.week}</span><Choice label={s.week} value={locale.firstWeekday} options={weekdays} onchoose={(firstWeekday) => look.choose({ firstWeekday })} /></div>
  <div class="line"><span>{w.daily.startPage}</span><Choice label={w.daily.startPage} value={look.chosen.startPage} options={[[undefined, w.daily.automatic], ['today', w.pages.today], ['life', w.pages.life]]} onchoose={(startPage) => look.choose({ startPage })} /></div>
</Section>
