import { launch } from './chromium.js'

/** Visits a lake in a real browser. Prints, as JSON, the API requests of each step of each visit. */

const [lake = '', count = '', seed = '', name = ''] = process.argv.slice(2)
/** The two scripts do the same things, but prefer other days, trips and places. */
const isHeldOut = name === 'HELD_OUT'
const PATIENCE = 120_000
const DAY = 86_400_000
const SETTLED = () => document.querySelector('main h1, main canvas') && !document.querySelector('[data-idle=false]')

let state = Number(seed) + Number(isHeldOut)
/** The Park-Miller generator. */
const random = () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647
const between = (low, high) => low + Math.floor(random() * (high - low + 1))
/** An element of a list, mostly from its start. */
const favourite = (list) => list[Math.floor(random() ** 3 * list.length)]
const repeat = (low, high, step) => Array.from({ length: between(low, high) }, step)

const json = async (path) => (await fetch(lake + path)).json()
const { life } = await json('/api/life')
const places = (await json('/api/places?limit=60')).places.slice(isHeldOut ? 30 : 0).slice(0, 30)
const trips = isHeldOut ? life.trips : life.trips.toReversed()
const lastDay = life.days - (isHeldOut ? 500 : 0)

const go = (hash) => (page) => page.evaluate((to) => void (location.hash = to), hash)
const press = (key) => (page) => page.keyboard.press(key)
const move = (method, value) => (page) => page.evaluate(([name, by]) => void window.lakeMap[name](by, { animate: false }), [method, value])

function days() {
  const isRecent = random() < 0.6
  const day = isRecent ? new Date(Date.parse(life.first) + (lastDay - between(1, 14)) * DAY).toISOString().slice(0, 10) : favourite(trips).from
  return [go(`#/day/${day}`), ...repeat(2, 8, () => press(isRecent ? 'ArrowLeft' : 'ArrowRight'))]
}

function map() {
  const { lon, lat } = favourite(places)
  let zoom = between(9, 12)
  const open = go(`#/map@${lon},${lat},${zoom}`)
  const pan = () => move('panBy', [between(-500, 500), between(-300, 300)])
  const withWebGl = (step) => async (page) => {
    await page.waitForFunction(() => window.lakeMap?.getContainer().isConnected)
    await step(page)
  }
  return [open, ...repeat(3, 8, () => withWebGl(random() < 0.5 ? pan() : move('zoomTo', (zoom += random() < 0.7 ? 1 : -1))))]
}

const ACTIVITIES = [
  days, days, map, map,
  () => [go('#/places'), ...repeat(1, 3, () => go(`#/place/${favourite(places).id}`))],
  () => [go('#/trips'), ...repeat(1, 2, () => go(`#/trip/${favourite(trips).from}`))],
  () => repeat(1, 3, () => go(`#/years/${favourite(trips).from.slice(0, 4)}`)),
]

/** Opens the start page, then does one or two things. Each visit is a new tab of the same browser. */
async function visit(context) {
  const page = await context.newPage()
  const steps = []
  let open = 0
  const isApi = (request) => request.method() === 'GET' && request.url().startsWith(`${lake}/api/`)
  page.on('request', (request) => isApi(request) && steps.at(-1).push(request.url().slice(lake.length)) && open++)
  for (const end of ['requestfinished', 'requestfailed']) page.on(end, (request) => isApi(request) && open--)
  const script = [(tab) => tab.goto(`${lake}/#/life`), ...repeat(1, 2, () => ACTIVITIES[between(0, ACTIVITIES.length - 1)]()).flat()]
  for (const step of script) {
    steps.push([])
    await step(page)
    for (let seen = -1; open > 0 || seen !== steps.at(-1).length;) {
      seen = steps.at(-1).length
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done, 200))))
      await page.waitForFunction(SETTLED)
    }
  }
  await page.close()
  return steps
}

/** Rendering in software takes most of the time, and changes no request. */
function skipDrawing() {
  for (const name of ['clear', 'drawArrays', 'drawElements']) WebGL2RenderingContext.prototype[name] = () => {}
}

const browser = await launch()
try {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'en-GB', reducedMotion: 'reduce' })
  context.setDefaultTimeout(PATIENCE)
  await context.addInitScript(skipDrawing)
  const visits = []
  while (visits.length < Number(count)) {
    visits.push(await visit(context))
    console.error(`recorded visit ${visits.length} of ${count}`)
  }
  console.log(JSON.stringify({ visits }))
} finally {
  await browser.close()
}
