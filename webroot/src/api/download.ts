import { w } from '../words'
import { ApiError, send } from './http'

const END_MARK = 'Lake-End-Mark'

/** Loads a streamed file. A proxy may end a failed response normally, so the lake is asked to mark the real end. */
export async function loadFile(path: string, signal?: AbortSignal): Promise<Blob> {
  const mark = Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('')
  const response = await send(path, { headers: { [END_MARK]: mark }, signal: signal ?? null })
  const body = await response.blob()
  if ((await body.slice(-mark.length).text()) === mark) return body.slice(0, -mark.length, body.type)
  if (response.headers.has(END_MARK)) throw new ApiError(0, w.settings.downloadCut)
  return body
}
