import { translateTowns } from '../words/towns'
import type { PositionFrame } from './devices'
import type { Frame } from './types'

const PING_INTERVAL = 20_000
const SILENCE_LIMIT = 45_000

/** Milliseconds to wait before retry `n`, counted from 0. */
export const backoff = (n: number): number => Math.min(10_000, 500 * 2 ** n)

/**
 * Opens the WebSocket for live messages and returns a function that closes it. A broken connection is opened again, with
 * growing delays. A socket that was silent for too long counts as broken. `protocols` are read at each attempt. `onstate` tells whether it is connected.
 */
export function connectLive(protocols: () => string[], onframe: (f: Frame | PositionFrame) => void, onstate: (connected: boolean) => void): () => void {
  let socket: WebSocket | undefined
  let attempt = 0
  let lastFrameAt = 0
  let timer: ReturnType<typeof setTimeout> | undefined
  let closed = false

  const connect = () => {
    const url = new URL('/ws', location.href)
    url.protocol = location.protocol === 'https:' ? 'wss:' : 'ws:'
    url.hash = ''
    socket = new WebSocket(url, protocols())
    socket.onopen = () => {
      attempt = 0
      lastFrameAt = Date.now()
      onstate(true)
    }
    socket.onmessage = (e) => {
      lastFrameAt = Date.now()
      onframe(translateTowns(JSON.parse(String(e.data)) as Frame | PositionFrame))
    }
    socket.onclose = () => {
      if (closed) return
      onstate(false)
      timer = setTimeout(connect, backoff(attempt++))
    }
  }

  const pingTimer = setInterval(() => {
    if (socket?.readyState !== WebSocket.OPEN) return
    if (Date.now() - lastFrameAt > SILENCE_LIMIT) socket.close()
    else socket.send('{"type":"ping"}')
  }, PING_INTERVAL)

  connect()
  return () => {
    closed = true
    clearInterval(pingTimer)
    clearTimeout(timer)
    socket?.close()
  }
}
