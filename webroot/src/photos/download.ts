import { ApiError } from '../api/http'
import { mediaAccess, original, type Photo } from '../api/photos'
import { bytes, isoOf, today } from '../words/format'
import { accessProblem, uniqueName } from '../logic/photos'
import { download, saveAs } from '../settings/saveFile'
import { toasts } from '../state/toasts.svelte'
import { w } from '../words'

/** The browser keeps the archive until it is complete. */
const MAX_BYTES = 2e9
/** A ZIP file has no earlier dates. */
const ZIP_EPOCH = Date.UTC(1980, 0, 2)

/** Lets the browser download one original, or says why it cannot. */
export async function downloadFile(id: string): Promise<void> {
  const access = await mediaAccess(id)
  if (!access.downloadUrl) return void toasts.error(accessProblem(access))
  download(access.downloadUrl)
  if (access.previewOnly || access.positionRemoved) toasts.info(access.previewOnly ? w.photos.previewOnly : w.photos.positionRemoved)
}

/** Downloads the originals of several photos as one ZIP file, and names what is missing from it. */
export async function downloadArchive(photos: Photo[], onprogress: (started: number) => void, signal: AbortSignal): Promise<void> {
  const size = photos.reduce((sum, photo) => sum + (photo.file?.bytes ?? 0), 0)
  if (size > MAX_BYTES) return void toasts.error(w.photos.downloadTooLarge(bytes(size), bytes(MAX_BYTES)))
  const missing: Photo[] = []
  let hasChangedCopies = false

  async function* files() {
    const taken = new Set<string>()
    for (const [i, photo] of photos.entries()) {
      onprogress(i + 1)
      const found = photo.file && (await open(photo.file.id, signal))
      if (!found) missing.push(photo)
      else {
        hasChangedCopies ||= found.isChanged
        yield { name: uniqueName(found.name, taken), input: found.response, lastModified: Math.max(photo.start ?? Date.now(), ZIP_EPOCH) }
      }
    }
  }

  const { downloadZip } = await import('client-zip')
  const archive = await downloadZip(files()).blob()
  if (missing.length < photos.length) saveAs(`photos-${isoOf(today())}.zip`, archive)
  if (missing[0]) toasts.error(w.photos.notDownloaded(missing.length, missing[0].title ?? ''))
  if (hasChangedCopies) toasts.info(w.photos.changedCopies)
}

/** Undefined if the lake reports that this file cannot be read. */
async function open(id: string, signal: AbortSignal): Promise<{ name: string; isChanged: boolean; response: Response } | undefined> {
  try {
    const access = await mediaAccess(id, signal)
    return { name: access.name, isChanged: !!(access.previewOnly || access.positionRemoved), response: await original(id, signal) }
  } catch (e) {
    if (e instanceof ApiError && /^(media|immich)-/.test(e.code ?? '')) return undefined
    throw e
  }
}
