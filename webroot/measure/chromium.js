import { existsSync } from 'node:fs'
import { chromium } from 'playwright-core'

/** The tests install the headless shell where the system has a package for it. */
const INSTALLED = ['/usr/bin/chromium', '/usr/bin/chromium-headless-shell'].find((path) => existsSync(path))

/** Starts the installed Chromium, with WebGL in software. */
export const launch = () => chromium.launch({
  executablePath: process.env.LAKE_CHROMIUM ?? INSTALLED ?? '/usr/bin/chromium',
  args: ['--disable-quic', '--disable-background-networking', '--disable-gpu', '--enable-unsafe-swiftshader'],
})
