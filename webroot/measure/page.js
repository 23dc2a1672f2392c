import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { launch } from './chromium.js'

/** Measures the page of the lake at an address in a real browser and prints the values as one line of JSON. */

const [lake = ''] = process.argv.slice(2)
const LOADS = 5
const DAYS = 10
const PLAY_MILLIS = 3000
const LONG_MILLIS = 100
/** Far longer than anything takes, even where WebGL is drawn in software on a busy machine. */
const PATIENCE = 120_000
const IDLE = '[data-idle=true]'
const SETTLED = () => document.querySelector('main h1') && !document.querySelector('[data-idle=false]')
/** The time at which MapLibre has taken over from the first drawing. */
const HAS_WEBGL = () => window.lakeMap && document.querySelectorAll('main canvas').length === 1 && performance.now()
const AXE = readFileSync(new URL('../node_modules/axe-core/axe.min.js', import.meta.url), 'utf8')

const median = (values) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]
const isOfMap = (url) => url.includes('/maplibre')

const offOrigin = new Set()

/** A day on which much happened: the first of the last trip. */
const dayOf = (life) => life.trips.at(-1)?.from ?? life.first

/** Notes in the page when its parts stand there, and how long scripts keep frames waiting. */
function watch() {
  const seen = (window.seen = { scripts: [] })
  new PerformanceObserver((list) => {
    for (const frame of list.getEntries()) seen.scripts.push(...frame.scripts.map((s) => ({ url: s.sourceURL, of: s.invoker, ms: s.duration })))
  }).observe({ type: 'long-animation-frame', buffered: true })
  const look = new MutationObserver(() => {
    if (document.querySelector('[data-testid=ribbon]')) seen.ribbon ??= performance.now()
    if (!document.querySelector('[data-idle=true]')) return
    seen.complete = performance.now()
    look.disconnect()
  })
  look.observe(document, { subtree: true, childList: true, attributeFilter: ['data-idle'] })
}

/** Opens a page in a browser that has kept nothing. */
async function open(browser, hash, { colorScheme = 'dark' } = {}) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, colorScheme, locale: 'en-GB', reducedMotion: 'reduce' })
  await context.addInitScript(watch)
  context.setDefaultTimeout(PATIENCE)
  const page = await context.newPage()
  const scripts = []
  page.on('request', (r) => r.url().startsWith('http') && !r.url().startsWith(`${lake}/`) && offOrigin.add(r.url()))
  page.on('response', (r) => r.url().endsWith('.js') && scripts.push(r))
  await page.goto(`${lake}/${hash}`)
  await page.waitForSelector(IDLE)
  return { page, scripts, close: () => context.close() }
}

/** From the navigation until everything is drawn and until the ribbon is there, and what else the page loads. */
async function loading(browser) {
  const [complete, webgl, ribbon] = [[], [], []]
  let own = []
  for (let i = 0; i < LOADS; i++) {
    const { page, scripts, close } = await open(browser, '#/life')
    webgl.push(await page.waitForFunction(HAS_WEBGL).then((at) => at.jsonValue()))
    const seen = await page.evaluate(() => window.seen)
    complete.push(seen.complete)
    ribbon.push(seen.ribbon)
    own = await Promise.all(scripts.filter((r) => !isOfMap(r.url())).map(async (r) => gzipSync(await r.body()).length))
    await close()
  }
  return {
    life_complete_ms: median(complete), life_ribbon_ms: median(ribbon), life_webgl_ms: median(webgl),
    js_gzip_kb_without_map: own.reduce((sum, bytes) => sum + bytes, 0) / 1000,
  }
}

/** From the key press until the title of the next day stands there. */
async function days(browser, life) {
  const { page, close } = await open(browser, `#/day/${dayOf(life)}`)
  const times = []
  for (let i = 0; i < DAYS; i++) {
    await page.evaluate(() => {
      const title = () => document.querySelector('h1')?.dataset.day
      const before = title()
      window.shown = new Promise((done) => {
        addEventListener('keydown', (e) => new MutationObserver((_, look) => {
          if (title() === before) return
          look.disconnect()
          done(performance.now() - e.timeStamp)
        }).observe(document.body, { subtree: true, attributeFilter: ['data-day'] }), { capture: true, once: true })
      })
    })
    await page.keyboard.press('ArrowRight')
    times.push(await page.evaluate(() => window.shown))
    await page.waitForSelector(IDLE)
  }
  await close()
  return { day_ms: median(times) }
}

/** Scripts that keep a frame waiting while somebody pans the map, points along the ribbon, and plays. */
async function using(browser) {
  const { page, close } = await open(browser, '#/life')
  await page.waitForFunction(HAS_WEBGL)
  await page.evaluate(() => void (window.seen.scripts.length = 0))
  const [map, ribbon] = [await page.locator('canvas').first().boundingBox(), await page.getByTestId('ribbon').boundingBox()]
  const [x, y] = [map.x + map.width * 0.6, map.y + map.height / 2]
  await page.mouse.move(x, y)
  await page.mouse.down()
  await page.mouse.move(x - 300, y + 100, { steps: 30 })
  await page.mouse.up()
  await page.waitForSelector(IDLE)
  for (let row = 0.1; row < 1; row += 0.2) {
    await page.mouse.move(ribbon.x + 60, ribbon.y + ribbon.height * row)
    await page.mouse.move(ribbon.x + ribbon.width - 10, ribbon.y + ribbon.height * row, { steps: 60 })
  }
  await page.getByTestId('play').click()
  await page.waitForTimeout(PLAY_MILLIS)
  const scripts = await page.evaluate(() => window.seen.scripts)
  await close()
  const longest = (all) => Math.max(0, ...all.map((s) => s.ms))
  const own = scripts.filter((s) => !isOfMap(s.url))
  for (const s of own.filter((s) => s.ms > LONG_MILLIS)) console.error(`long task: ${Math.round(s.ms)} ms in ${s.of} of ${s.url}`)
  return { long_tasks_over_100ms: own.filter((s) => s.ms > LONG_MILLIS).length, longest_own_ms: longest(own), longest_map_ms: longest(scripts.filter((s) => isOfMap(s.url))) }
}

/** Violations of accessibility rules on all pages, in both themes. */
async function accessibility(browser, life) {
  const { places } = await (await fetch(`${lake}/api/places?limit=1`)).json()
  const [day, trip] = [dayOf(life), life.trips.at(-1)?.from]
  const pages = [
    'life', `day/${day}`, 'map', 'places', 'trips', ...(trip ? [`trip/${trip}`] : []), `years/${day.slice(0, 4)}`, 'memories', 'search', 'add', 'settings', 'health', 'cache', 'sessions', 'about', 'parts',
    `place/${places[0].id}`,
  ]
  let serious = 0
  for (const colorScheme of ['dark', 'light']) {
    const { page, close } = await open(browser, '#/life', { colorScheme })
    await page.evaluate(AXE)
    for (const name of pages) {
      await page.evaluate((hash) => void (location.hash = hash), `#/${name}`)
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))))
      await page.waitForFunction(SETTLED)
      const found = await page.evaluate(async () => (await window.axe.run(document, { resultTypes: ['violations'] })).violations.map((v) => ({ impact: v.impact, id: v.id, at: v.nodes.map((n) => n.target.join(' ')) })))
      for (const v of found.filter((v) => ['serious', 'critical'].includes(v.impact))) {
        serious += v.at.length
        console.error(`${v.impact}: ${v.id} on #/${name}, ${colorScheme}: ${v.at.slice(0, 3).join(' | ')}`)
      }
    }
    await close()
  }
  return { axe_serious: serious }
}

const browser = await launch()
try {
  const { life } = await (await fetch(`${lake}/api/life`)).json()
  const values = {}
  for (const measure of [loading, days, using, accessibility]) Object.assign(values, await measure(browser, life))
  for (const url of offOrigin) console.error(`asked elsewhere: ${url}`)
  console.log(JSON.stringify({ ...values, off_origin: offOrigin.size }))
} finally {
  await browser.close()
}
