// @ts-check
import { launch } from './chromium.js'

/**
 * Opens pages of a lake in a real browser, and prints the API requests of each as JSON. Requests are held until the page sends
 * no more, and then passed on together. Each such wave therefore has the requests that had to wait for the one before.
 *
 * The arguments are a sign-in link and addresses such as `#/mail`. The address `#` stands for loading the whole interface.
 * If an address has a parameter such as `on=2025-12-20`, the browser's clock starts at noon of that day.
 */

const [link = '', ...addresses] = process.argv.slice(2)
const lake = new URL(link).origin
const PATIENCE = 120_000
const QUIET = 400
/** Most photos of a benchmark lake have no picture. */
const PICTURE = /^\/api\/(media\/[^/]+\/(thumb|preview|original)|documents\/[^/]+\/pages)/

/** @param {import('playwright-core').Page} page */
const awaitQuiet = (page) => page.evaluate((millis) => new Promise((done) => requestAnimationFrame(() => setTimeout(() => requestIdleCallback(done), millis))), QUIET)

const isSettled = () => !!document.documentElement.dataset['drawn'] && !document.querySelector('[data-idle=false]')

/** Rendering in software takes most of the time, and changes no request. */
function skipDrawing() {
  for (const name of ['clear', 'drawArrays', 'drawElements']) Object.assign(WebGL2RenderingContext.prototype, { [name]: () => {} })
}

/** Playwright's own clock would also replace timers and animation frames. @param {number} millis */
function shiftClock(millis) {
  const Real = Date
  const now = () => Real.now() + millis
  globalThis.Date = new Proxy(Real, {
    construct: (_, given) => Reflect.construct(Real, given.length ? given : [now()]),
    get: (_, name) => (name === 'now' ? now : Reflect.get(Real, name)),
  })
}

/**
 * @param {import('playwright-core').Page} page a new tab
 * @param {string} address
 */
async function recordWaves(page, address) {
  const day = new URLSearchParams(address.split('?')[1]).get('on')
  if (day) await page.addInitScript(shiftClock, Date.parse(`${day}T12:00:00Z`) - Date.now())
  if (address !== '#') {
    await page.goto(`${lake}/#/parts`)
    await page.waitForFunction(isSettled)
  }
  /** @type {Map<string, import('playwright-core').Route[]>} */
  const held = new Map()
  /** @type {string[][]} */
  const waves = []
  await page.route(`${lake}/api/**`, (route) => {
    const path = route.request().url().slice(lake.length)
    if (PICTURE.test(path)) return route.fulfill({ status: 404 })
    // A repeated request is a page that polls.
    if (route.request().method() !== 'GET' || waves.flat().includes(path)) return route.continue()
    return held.set(path, [...(held.get(path) ?? []), route])
  })
  await page.goto(`${lake}/${address}`)
  for (const deadline = Date.now() + PATIENCE; Date.now() < deadline;) {
    const [before, wasSettled] = [held.size, await page.evaluate(isSettled)]
    await awaitQuiet(page)
    if (!held.size && wasSettled && (await page.evaluate(isSettled))) return waves
    if (!held.size || held.size > before) continue
    const routes = [...held.values()].flat()
    waves.push([...held.keys()])
    held.clear()
    await Promise.all(routes.map(async (route) => route.fulfill({ response: await route.fetch({ timeout: PATIENCE }) })))
  }
  throw new Error(`${address} did not finish loading.`)
}

const browser = await launch()
try {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'en-GB', timezoneId: 'Europe/Amsterdam', reducedMotion: 'reduce', serviceWorkers: 'block' })
  context.setDefaultTimeout(PATIENCE)
  await context.addInitScript(skipDrawing)
  const first = await context.newPage()
  await first.goto(link)
  await first.waitForFunction(isSettled)
  await first.close()
  /** @type {Record<string, string[][]>} */
  const recorded = {}
  for (const address of addresses) {
    const page = await context.newPage()
    recorded[address] = await recordWaves(page, address)
    await page.close()
  }
  console.log(JSON.stringify(recorded))
} finally {
  await browser.close()
}
