import type { Year } from '../api/types'
import { count, dayMonth, distanceText, monthNames, weekdayLetters } from '../words/format'
import type { Life } from '../logic/life'
import { locale } from '../words/locale'
import { draw, monthsLayout, runs } from '../logic/ribbon'
import { bestDays, distances, periodOf, totalMetres, townsIn, yearSentence } from '../logic/year'
import { w } from '../words'

/** Size of the picture in pixels before it is drawn twice as large. */
const [WIDTH, HEIGHT, SCALE] = [1440, 900, 2]
const MARGIN = 64

type Context = CanvasRenderingContext2D
type Colours = (name: string) => string

/** The colours of the light theme, whatever the page looks like. */
function lightColours(): Colours {
  const el = document.createElement('div')
  el.dataset['theme'] = 'light'
  document.body.append(el)
  const style = getComputedStyle(el)
  const hues = Array.from({ length: 10 }, (_, i) => [`--town${i}`, `--home${i}`, `--on-town${i}`]).flat()
  const known = new Map(['--text', '--dim', '--gap', ...hues].map((name) => [name, style.getPropertyValue(name).trim()]))
  el.remove()
  return (name) => known.get(name.replace(/^var\((.*)\)$/, '$1')) ?? '#000'
}

const write = (g: Context, text: string, x: number, y: number, font: string, colour: string, align: CanvasTextAlign = 'left') => {
  g.font = `${font} 'Inter Variable', sans-serif`
  g.fillStyle = colour
  g.textAlign = align
  g.fillText(text, x, y)
}

/** Writes words between two edges. Those between stars are bold and underlined in the colour of their town. */
function paragraph(g: Context, text: string, x: number, y: number, width: number, colour: Colours, hue: (town: string) => number): void {
  let [left, top, isBold] = [x, y, false]
  for (const part of text.split('*')) {
    for (const word of part.split(/(?<= )/)) {
      g.font = `${isBold ? 620 : 400} 20px 'Inter Variable', sans-serif`
      const wide = g.measureText(word).width
      if (left + wide > x + width && left > x) [left, top] = [x, top + 30]
      write(g, word, left, top, `${isBold ? 620 : 400} 20px`, colour('--text'))
      if (isBold) {
        g.fillStyle = colour(`--town${hue(part)}`)
        g.fillRect(left, top + 6, wide, 4)
      }
      left += wide
    }
    isBold = !isBold
  }
}

function ribbon(g: Context, life: Life, year: number, top: number, colour: Colours): void {
  const p = periodOf(life, year)
  const layout = { ...monthsLayout(year, WIDTH - 2 * MARGIN - 48, 24, locale.firstWeekday), left: MARGIN + 48, top }
  const width = (text: string) => {
    g.font = "620 12px 'Inter Variable', sans-serif"
    return g.measureText(text).width
  }
  const drawing = draw(life, runs(life, p.from, p.to, layout), layout, width)
  for (const [c, path] of [...drawing.bands, ...drawing.blocks]) {
    g.fillStyle = colour(c)
    g.fill(new Path2D(path))
  }
  const hatch = document.createElement('canvas')
  hatch.width = hatch.height = 8
  const h = hatch.getContext('2d')
  if (h) {
    h.strokeStyle = colour('--gap')
    h.stroke(new Path2D('M-2 10L10 -2M-2 2L2 -2M6 10L10 6'))
    g.fillStyle = g.createPattern(hatch, 'repeat') ?? colour('--gap')
    g.fill(new Path2D(drawing.unknown))
  }
  g.strokeStyle = '#ffffff'
  g.lineWidth = 1
  g.stroke(new Path2D(drawing.cuts))
  for (const n of drawing.names) write(g, n.text, n.x, n.y, '620 12px', colour(n.colour))
  monthNames().forEach((m, k) => write(g, m, MARGIN, top + k * 24 + 16.5, '400 13px', colour('--dim')))
  for (let k = 0; k < 37; k++) write(g, weekdayLetters()[k % 7] ?? '', layout.left + (k + 0.5) * layout.px, top - 8, '400 13px', colour('--dim'), 'center')
}

function sums(g: Context, life: Life, year: Year, before: Year | undefined, top: number, colour: Colours): void {
  const [text, dim] = [colour('--text'), colour('--dim')]
  write(g, distanceText(totalMetres(year)), MARGIN, top, '640 32px', text)
  const modes = distances(year, before).slice(0, 5)
  const longest = Math.max(1, ...modes.map((m) => m.metres))
  modes.forEach((m, i) => {
    const y = top + 36 + i * 28
    write(g, w.modes[m.mode], MARGIN, y, '400 16px', text)
    g.fillStyle = text
    g.fillRect(MARGIN + 80, y - 11, Math.max(2, (260 * m.metres) / longest), 12)
    write(g, distanceText(m.metres), MARGIN + 440, y, '400 16px', text, 'right')
  })
  const { towns: nights, slept } = townsIn(life, periodOf(life, year.year))
  const x = MARGIN + 540
  write(g, `${count(nights.length)} ${w.year.towns(nights.length, slept)}`, x, top, '640 32px', text)
  nights.slice(0, 5).forEach((n, i) => {
    const y = top + 36 + i * 28
    g.fillStyle = colour(`--town${life.towns[n.town]?.hue ?? 0}`)
    g.beginPath()
    g.arc(x + 6, y - 5.5, 6, 0, 2 * Math.PI)
    g.fill()
    write(g, life.towns[n.town]?.name ?? '', x + 22, y, '400 16px', text)
    write(g, (slept ? w.nights : w.days)(n.nights), x + 280, y, '400 16px', dim, 'right')
  })
  write(g, w.year.bestDays, x + 380, top, '640 32px', text)
  bestDays(life.overview.years, year).forEach((b, i) => {
    const y = top + 36 + i * 48
    write(g, w.year[b.kind], x + 380, y, '400 16px', text)
    write(g, [b.town, dayMonth(b.day)].filter(Boolean).join(', '), x + 380, y + 20, '400 13px', dim)
    write(g, b.kind === 'new_places' ? count(b.value) : distanceText(b.value), WIDTH - MARGIN, y, '620 16px', text, 'right')
  })
}

/** Saves a year as a PNG on white, to show or to print. */
export async function savePoster(life: Life, year: Year, before: Year | undefined): Promise<void> {
  const canvas = document.createElement('canvas')
  canvas.width = WIDTH * SCALE
  canvas.height = HEIGHT * SCALE
  const g = canvas.getContext('2d')
  if (!g) return
  await document.fonts.ready
  g.scale(SCALE, SCALE)
  g.fillStyle = '#ffffff'
  g.fillRect(0, 0, WIDTH, HEIGHT)
  const colour = lightColours()
  write(g, String(year.year), MARGIN - 10, MARGIN + 146, '700 200px', colour('--text'))
  const left = MARGIN + g.measureText(String(year.year)).width + 40
  const hue = (town: string) => life.towns.find((t) => t.name === town)?.hue ?? 0
  paragraph(g, yearSentence(life, year.year), left, MARGIN + 76, WIDTH - MARGIN - left, colour, hue)
  ribbon(g, life, year.year, 268, colour)
  sums(g, life, year, before, 628, colour)
  const png = await new Promise<Blob | null>((done) => canvas.toBlob(done))
  if (!png) return
  const link = document.createElement('a')
  link.href = URL.createObjectURL(png)
  link.download = `${year.year}.png`
  link.click()
  URL.revokeObjectURL(link.href)
}
