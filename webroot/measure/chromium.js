import { chromium } from 'playwright-core'

/** Starts the installed Chromium, with WebGL in software. */
export const launch = () => chromium.launch({
  executablePath: process.env.LAKE_CHROMIUM ?? '/usr/bin/chromium',
  args: ['--disable-quic', '--disable-background-networking', '--disable-gpu', '--enable-unsafe-swiftshader'],
})
