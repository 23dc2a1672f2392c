type Attributes = Record<string, unknown> | undefined

/** A file of a note, with the ID of the document or photo that it has become, if the note states it. */
export interface NoteFile {
  name: string
  document?: string
  media?: string
}

const listObjects = (value: unknown): Record<string, unknown>[] =>
  Array.isArray(value) ? value.filter((one): one is Record<string, unknown> => typeof one === 'object' && one !== null) : []

const nameOf = (part: Record<string, unknown>): string => (typeof part['name'] === 'string' ? part['name'] : '')

const NO_TIME = 2n ** 63n - 1n

/** The API's ID of a record is its time and its UUID in Base64. Attributes write that UUID as an `x` and 32 hexadecimal digits. */
function composeId(uuid: unknown, time: unknown): string | undefined {
  if (typeof uuid !== 'string' || !/^x[0-9a-f]{32}$/.test(uuid)) return undefined
  const millis = Number.isInteger(time) ? BigInt.asUintN(64, BigInt(Number(time))) : NO_TIME
  const digits = millis.toString(16).padStart(16, '0') + uuid.slice(1)
  return btoa(digits.replace(/../g, (pair) => String.fromCharCode(parseInt(pair, 16)))).replaceAll('+', '-').replaceAll('/', '_')
}

export const listTags = (attributes: Attributes): string[] => listObjects(attributes?.['labels']).map(nameOf).filter(Boolean)

export function listFiles(attributes: Attributes): NoteFile[] {
  return listObjects(attributes?.['attachments']).filter(nameOf).map((file) => {
    const [document, media] = [file['document'], file['media']].map((uuid) => composeId(uuid, file['time']))
    return { name: nameOf(file), ...(document && { document }), ...(media && { media }) }
  })
}
